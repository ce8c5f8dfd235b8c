//! Libraries with one bug each. They have no captions, so their steps come from their state alone.

use super::Case;
use happens_before::run::Run;
use happens_before::world::Protocol;
use happens_before_test::clients::{Operation, Request, StateMachine, Store, WithClients};
use happens_before_test::{Cluster, Harness, Io, Node, NodeId};
use std::time::Duration;

/// n1 stands for election after 100 ms and n3 after 500 ms. A vote is not stored.
#[derive(Debug)]
struct Voter {
    role: &'static str,
    voted_for: Option<u16>,
}

#[derive(Clone, Debug)]
enum Ballot {
    Ask,
    Vote,
}

impl Node for Voter {
    type Message = Ballot;
    type Timer = ();

    fn start(io: &mut Io<Self>) -> Self {
        if io.id() != NodeId(1) {
            io.set_timer(Duration::from_millis(100 + 200 * u64::from(io.id().0)), ());
        }
        Voter { role: "follower", voted_for: None }
    }

    fn on_message(&mut self, from: NodeId, message: Ballot, io: &mut Io<Self>) {
        match message {
            Ballot::Ask if self.voted_for.is_none() => {
                self.voted_for = Some(from.0 + 1);
                io.send(from, Ballot::Vote);
            }
            Ballot::Ask => {}
            Ballot::Vote => self.role = "leader",
        }
    }

    fn on_timer(&mut self, (): (), io: &mut Io<Self>) {
        self.role = "candidate";
        io.send(NodeId(1), Ballot::Ask);
    }
}

/// n1 sends version 2 to n2, and n3 later sends version 1, which n2 takes without comparing.
#[derive(Debug)]
struct Replica {
    version: u8,
}

impl Node for Replica {
    type Message = u8;
    type Timer = ();

    fn start(io: &mut Io<Self>) -> Self {
        if io.id() != NodeId(1) {
            io.set_timer(Duration::from_millis(100 + 200 * u64::from(io.id().0)), ());
        }
        Replica { version: 0 }
    }

    fn on_message(&mut self, _: NodeId, version: u8, _: &mut Io<Self>) {
        self.version = version;
    }

    fn on_timer(&mut self, (): (), io: &mut Io<Self>) {
        io.send(NodeId(1), if io.id() == NodeId(0) { 2 } else { 1 });
    }
}

/// One server with no disk. With `EXPIRES`, a timer that a write has set drops everything.
#[derive(Debug)]
struct Server<const EXPIRES: bool> {
    state: StateMachine,
    writes: u32,
}

impl<const EXPIRES: bool> Node for Server<EXPIRES> {
    type Message = ();
    type Timer = ();

    fn start(_: &mut Io<Self>) -> Self {
        Server { state: StateMachine::default(), writes: 0 }
    }

    fn on_message(&mut self, _: NodeId, (): (), _: &mut Io<Self>) {}

    fn on_timer(&mut self, (): (), io: &mut Io<Self>) {
        *self = Self::start(io);
    }
}

impl<const EXPIRES: bool> Store for Server<EXPIRES> {
    fn on_request(&mut self, request: Request, io: &mut Io<Self>) {
        if request.operation != Operation::Get {
            self.writes += 1;
            if EXPIRES {
                io.set_timer(Duration::from_millis(300), ());
            }
        }
        io.reply(request.id, self.state.apply(&request));
    }
}

/// The test's own property fails in the last step.
fn fails_at_last_step(run: &mut Run) {
    let last = run.event_count() - 1;
    run.explain_failure("It fails.", "It fails.", Some(last), &mut |_| Some(false));
}

fn case<P: Protocol>(lines: &str, explain: fn(&mut Run), labels: &'static [&'static str]) -> Case {
    let mut run =
        Run::among(&format!("protocol library\n{lines}\nend 2s"), Harness::<P>::DESCRIBED).unwrap();
    run.finish();
    Case { name: lines.into(), run, explain, parting_us: None, labels }
}

pub fn cases() -> [Case; 4] {
    let store = |lines: &str| {
        format!("nodes 1\nclient c1\nclient c2\nat 100ms c1 put x 1\n{lines}\nat 1s c2 get x")
    };
    let restart = "at 300ms kill n2\nat 350ms restart n2";
    [
        case::<Cluster<Voter>>(
            &format!("nodes 3\n{restart}"),
            fails_at_last_step,
            &[
                "n1.*candidate\"? → \"?leader",
                "n3.*candidate\"? → \"?leader",
                "voted_for: \\S*1\\S* → ",
                "voted_for: \\S+ → \\S*3",
            ],
        ),
        case::<Cluster<Replica>>(
            "nodes 3",
            fails_at_last_step,
            &["version: 0 → 2", "version: 2 → 1"],
        ),
        case::<WithClients<Server<false>>>(
            &store("at 300ms kill n1\nat 350ms restart n1"),
            |_| {},
            &["is killed", "writes: 0 → 1"],
        ),
        case::<WithClients<Server<true>>>(&store(""), |_| {}, &["writes: 1 → 0"]),
    ]
}
