//! The varied runs that follow a test's plain ones, and the settings that a library draws.

use happens_before_test::{Cluster, Harness, Io, Node, NodeId, Tally};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

const fn ms(count: u64) -> Duration {
    Duration::from_millis(count)
}

#[derive(Clone, Debug)]
enum Message {
    Ask(u64),
    Vote(u64),
    Heartbeat(u64),
}

/// Raft's elections. With `FORGETS`, a voter stores the term but not its vote.
#[derive(Debug, Default)]
struct Voter<const FORGETS: bool> {
    term: u64,
    has_voted: bool,
    votes: BTreeSet<NodeId>,
    leads: bool,
    deadline: Duration,
}

impl<const FORGETS: bool> Voter<FORGETS> {
    fn wait(&mut self, io: &mut Io<Self>) {
        self.deadline = io.now() + ms(io.random(200..=400));
    }

    fn vote(&mut self, is_stored: bool, io: &mut Io<Self>) {
        self.has_voted = true;
        io.write((self.term, is_stored));
        self.wait(io);
    }
}

impl<const FORGETS: bool> Node for Voter<FORGETS> {
    type Message = Message;
    type Timer = ();

    fn start(io: &mut Io<Self>) -> Self {
        let (term, has_voted) = io.records().last().copied().unwrap_or_default();
        let mut voter = Voter { term, has_voted, ..Voter::default() };
        voter.wait(io);
        io.set_timer(ms(50), ());
        voter
    }

    fn on_message(&mut self, from: NodeId, message: Message, io: &mut Io<Self>) {
        let (Message::Ask(term) | Message::Vote(term) | Message::Heartbeat(term)) = message;
        if term > self.term {
            *self = Voter { term, deadline: self.deadline, ..Voter::default() };
        }
        match message {
            _ if term < self.term => {}
            Message::Ask(_) if self.has_voted => {}
            Message::Ask(_) => {
                self.vote(!FORGETS, io);
                io.send(from, Message::Vote(term));
            }
            Message::Vote(_) => {
                self.votes.insert(from);
                self.leads = 2 * (self.votes.len() + 1) > io.nodes().len();
            }
            Message::Heartbeat(_) => self.wait(io),
        }
    }

    fn on_timer(&mut self, (): (), io: &mut Io<Self>) {
        if self.leads {
            io.peers().for_each(|peer| io.send(peer, Message::Heartbeat(self.term)));
        } else if io.now() >= self.deadline {
            *self = Voter { term: self.term + 1, ..Voter::default() };
            self.vote(true, io);
            // A library may well send to itself, although a scenario cannot name that link.
            io.nodes().for_each(|node| io.send(node, Message::Ask(self.term)));
        }
        io.set_timer(ms(50), ());
    }
}

fn elections<const FORGETS: bool>() -> Harness<Cluster<Voter<FORGETS>>> {
    let test = Harness::<Cluster<Voter<FORGETS>>>::new("elections").seeds(0..20);
    test.always_with("One leader per term", |leaders: &mut BTreeMap<u64, NodeId>, nodes| {
        let mut now = nodes.up().filter(|(_, it)| it.leads);
        match now.find(|(id, it)| leaders.entry(it.term).or_insert(*id) != id) {
            Some((_, it)) => Err(format!("Term {} has two.", it.term)),
            None => Ok(()),
        }
    })
}

fn effects(tally: &Tally) -> BTreeSet<&str> {
    tally.rows("effects").map(|(name, _)| name).collect()
}

#[test]
fn a_varied_run_finds_a_forgotten_vote_and_is_an_ordinary_scenario() {
    elections::<true>().variations(0).run();
    let failure = elections::<true>().try_run().expect_err("a voter restarts between two requests");
    assert!(failure.runs > 20, "{failure}");
    assert!(failure.replay.contains(&format!("SEED={}.", failure.seed)), "{failure}");
    let of_seed = elections::<true>().seeds(failure.seed..failure.seed + 1).shrinking(ms(0));
    assert_eq!(of_seed.try_run().expect_err("the seed has that run").text, failure.text);

    let replay = |text: &str| {
        let own_seed = text.lines().find_map(|it| it.strip_prefix("seed ")?.parse().ok());
        let seed: u64 = own_seed.expect("a seed");
        let test = elections::<true>().scenario(text).seeds(seed..seed + 1).shrinking(ms(0));
        test.try_run().expect_err("it fails again").time_us
    };
    assert_eq!(replay(&failure.text), failure.time_us);
    assert_eq!(replay(&failure.shrunk), failure.shrunk_us);
    let actions = failure.shrunk.lines().filter(|it| it.starts_with("at ")).count();
    assert!(actions <= 10, "{failure}");
}

#[test]
fn the_tally_counts_the_seeds_and_has_the_faults_of_all_runs() {
    let (plain, all) = (elections::<false>().variations(0).run(), elections::<false>().run());
    assert_eq!((all.runs, all.steps), (plain.runs, plain.steps));
    assert_eq!([&plain, &all].map(|it| it.times("varied", "runs")), [0, 180]);
    assert!(!effects(&plain).contains("delayed messages"));
    assert!(effects(&all).contains("delayed messages"));
}

#[test]
fn what_a_test_has_fixed_stays_fixed() {
    let tally = elections::<false>().chaos(5..=5, "partition").run();
    assert_eq!(effects(&tally), BTreeSet::from(["lost messages", "partitions"]));
    for test in [
        elections::<false>().chaos(0..=0, ""),
        elections::<false>().scenario("protocol library\nchaos intensity=5\nend 2s"),
    ] {
        assert_eq!(test.run().times("varied", "runs"), 0);
    }
}

#[test]
fn most_seeds_duplicate_a_message() {
    let duplicates = |seed: &u64| {
        let tally = elections::<false>().seeds(*seed..seed + 1).try_run().expect("it is correct");
        tally.times("effects", "duplicated messages") > 0
    };
    assert!((0..10).filter(duplicates).count() > 5);
}

/// Does nothing, except that it shows its setting.
#[derive(Debug)]
struct Idle(u64);

impl Node for Idle {
    type Message = ();
    type Timer = ();

    fn start(io: &mut Io<Self>) -> Self {
        Idle(io.setting("batch", &[1, 8, 64]))
    }
    fn on_message(&mut self, _: NodeId, (): (), _: &mut Io<Self>) {}
    fn on_timer(&mut self, (): (), _: &mut Io<Self>) {}
}

#[test]
fn a_longer_run_has_as_many_crashes_a_minute() {
    for variations in [0, 3] {
        let per_minute = |seconds: u64| {
            let test = Harness::<Cluster<Idle>>::new("long").lasting(ms(seconds * 1_000));
            let tally = test.seeds(0..10).variations(variations).try_run().expect("it passes");
            tally.times("effects", "crashes") * 60 / seconds
        };
        assert!(per_minute(600) * 10 >= per_minute(10) * 7, "with {variations} variations");
    }
}

#[test]
fn a_setting_is_the_same_throughout_a_run_and_is_reported() {
    let test = || Harness::<Cluster<Idle>>::new("settings").seeds(0..10);
    test()
        .always_with("It stays", |first: &mut Option<u64>, nodes| {
            let is_same = nodes.up().all(|(_, it)| *first.get_or_insert(it.0) == it.0);
            if is_same { Ok(()) } else { Err("It has changed.".into()) }
        })
        .sometimes("It is small", |nodes| nodes.up().any(|(_, it)| it.0 == 1))
        .sometimes("It is large", |nodes| nodes.up().any(|(_, it)| it.0 == 64))
        .run();
    let failure = test().always("It is not 8", |nodes| match nodes.up().any(|(_, it)| it.0 == 8) {
        true => Err("It is.".into()),
        false => Ok(()),
    });
    let shrunk = failure.try_run().expect_err("some run draws 8").shrunk;
    assert!(shrunk.ends_with("# The seed draws batch = 8.\n"), "{shrunk}");
}

/// Sends numbered payments, and remembers those that it has received for only half a second.
#[derive(Debug, Default)]
struct Account {
    sent: u64,
    recent: BTreeMap<(NodeId, u64), Duration>,
    booked: Vec<(NodeId, u64)>,
}

impl Node for Account {
    type Message = u64;
    type Timer = ();

    fn start(io: &mut Io<Self>) -> Self {
        io.set_timer(ms(100), ());
        Account::default()
    }

    fn on_message(&mut self, from: NodeId, number: u64, io: &mut Io<Self>) {
        self.recent.retain(|_, received| io.now() < *received + ms(500));
        if self.recent.insert((from, number), io.now()).is_none() {
            assert!(!self.booked.contains(&(from, number)), "a payment is booked twice");
            self.booked.push((from, number));
        }
    }

    fn on_timer(&mut self, (): (), io: &mut Io<Self>) {
        self.sent += 1;
        io.peers().for_each(|peer| io.send(peer, self.sent));
        io.set_timer(ms(100), ());
    }
}

#[test]
#[ignore = "long"]
fn a_warm_run_delivers_a_copy_long_after_its_original() {
    let test = || {
        let test = Harness::<Cluster<Account>>::new("payments").line("latency 20ms..40ms");
        test.chaos(5..=5, "partition link").lasting(ms(4_000)).seeds(0..3)
    };
    test().variations(6).run();
    let failure = test().try_run().expect_err("a copy arrives when its original is forgotten");
    assert!(failure.replay.contains(".w"), "{failure}");
    let actions: Vec<&str> = failure.shrunk.lines().filter(|it| it.starts_with("at ")).collect();
    assert!(actions.len() <= 4 && actions[0].contains("hold copy of"), "{failure}");
    assert!(failure.to_string().contains("A late copy of"), "{failure}");
}
