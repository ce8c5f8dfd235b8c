//! foca, a SWIM membership library, under the harness.

// #region node
use foca::{AccumulatingRuntime, Config, Foca, Identity, NoCustomBroadcast, PostcardCodec};
use happens_before_test::{Cluster, Harness, Io, Node, NodeId, library::Random};
use std::{fmt, time::Duration};

struct Member(Foca<Id, PostcardCodec, Random, NoCustomBroadcast>, AccumulatingRuntime<Id>);

impl Node for Member {
    type Message = Vec<u8>;
    type Timer = Option<foca::Timer<Id>>; // `None` looks for the cluster.

    fn start(io: &mut Io<Self>) -> Self {
        let id = Id { node: io.id().0, generation: io.now().as_micros() as u64 };
        let config = Config::new_lan((io.nodes().len() as u32).try_into().unwrap());
        io.set_timer(Duration::ZERO, None);
        Member(Foca::new(id, config, io.rng(), PostcardCodec), AccumulatingRuntime::new())
    }

    fn on_message(&mut self, _: NodeId, bytes: Vec<u8>, io: &mut Io<Self>) {
        self.0.handle_data(&bytes, &mut self.1).unwrap();
        flush(&mut self.1, io);
    }

    fn on_timer(&mut self, timer: Self::Timer, io: &mut Io<Self>) {
        match timer {
            Some(timer) => self.0.handle_timer(timer, &mut self.1).unwrap(),
            None => {
                let is_alone = self.0.num_members() == 0;
                for NodeId(node) in io.peers().filter(|_| is_alone) {
                    self.0.announce(Id { node, generation: 0 }, &mut self.1).unwrap();
                }
                io.set_timer(Duration::from_secs(1), None);
            }
        }
        flush(&mut self.1, io);
    }

    fn describe(bytes: &Vec<u8>) -> String {
        let header: foca::Header<Id> =
            foca::Codec::decode_header(&mut PostcardCodec, &bytes[..]).unwrap();
        format!("{:?}", header.message)
    }
}

fn flush(output: &mut AccumulatingRuntime<Id>, io: &mut Io<Member>) {
    while let Some((to, bytes)) = output.to_send() {
        io.send(NodeId(to.node), bytes.to_vec());
    }
    while let Some((after, timer)) = output.to_schedule() {
        io.set_timer(after, Some(timer));
    }
}

impl fmt::Debug for Member {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Member").field("members", &self.0.num_members()).finish()
    }
}
// #endregion node

/// foca leaves identities to the application. This one changes with each restart.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
struct Id {
    node: u16,
    generation: u64,
}

impl Identity for Id {
    type Addr = u16;

    fn renew(&self) -> Option<Id> {
        Some(Id { node: self.node, generation: self.generation + 1 })
    }

    fn addr(&self) -> u16 {
        self.node
    }

    fn win_addr_conflict(&self, other: &Id) -> bool {
        self.generation > other.generation
    }
}

// #region test
fn converges_within(time: Duration) -> Harness<Cluster<Member>> {
    Harness::<Cluster<Member>>::new("foca")
        .nodes(3..=5)
        .line("latency 10ms..200ms")
        .lasting(Duration::from_secs(60))
        .sometimes("A member is declared down", |nodes| {
            let mut known = nodes.up().flat_map(|(_, it)| it.0.iter_membership_state());
            known.any(|member| member.state() == foca::State::Down)
        })
        .eventually("Everyone knows everyone", time, |nodes| {
            match nodes.up().find(|(_, it)| it.0.num_members() != nodes.count() - 1) {
                Some((id, it)) => Err(format!("{} is {it:?}.", nodes.name(id))),
                None => Ok(()),
            }
        })
}
// #endregion test

#[test]
fn the_cluster_converges() {
    converges_within(Duration::from_secs(300)).variations(0).run();
}

/// Two members that renew their identities at the same time each address the other's old one, and
/// foca 2.0.0 ignores such messages. Only varied runs get there.
#[test]
fn two_members_can_stay_apart() {
    let test = converges_within(Duration::from_secs(300)).shrinking(Duration::ZERO);
    let failure = test.try_run().expect_err("they never meet again");
    assert_eq!(failure.check, "Everyone knows everyone");
}

/// foca contacts members that it has declared down only every 65 s.
#[test]
fn it_needs_more_than_fifteen_seconds() {
    let test = converges_within(Duration::from_secs(15)).variations(0);
    let failure = test.try_run().expect_err("it is too slow");
    println!("{failure}");
    assert_eq!(failure.check, "Everyone knows everyone");
    assert!(failure.shrunk.lines().filter(|line| line.starts_with("at ")).count() <= 8);
}
