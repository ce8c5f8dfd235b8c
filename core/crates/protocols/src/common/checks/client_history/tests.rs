use super::*;
use crate::check::causal::{self as batch, Action, Model};
use crate::draw::Purpose;
use crate::test_seeds::random_seeds;
use core::assert_matches;

/// A history whose writes are named by their clients and numbers.
#[derive(Default)]
struct Clients {
    history: ClientHistory,
    requests: u64,
}

type Written = (RequestId, Text);

impl Clients {
    fn begin(&mut self, client: u16, key: &str, value: &str) -> Written {
        self.requests += 1;
        let id = RequestId { client: NodeId(client), number: self.requests };
        self.history.begin_write(id, &key.into(), &value.into());
        (id, value.into())
    }

    fn put(&mut self, client: u16, key: &str, value: &str) -> Written {
        let write = self.begin(client, key, value);
        self.history.acknowledge(write.0, (0, write.0.number));
        write
    }

    /// Returns whether the history is still causally convergent, and sequentially consistent.
    fn get(&mut self, client: u16, key: &str, write: Option<&Written>) -> [bool; 2] {
        let seen = write.map(|(id, value)| Seen { writer: *id, value, rank: (0, id.number) });
        self.history.add_read(NodeId(client), &key.into(), seen);
        self.history.open_models()
    }

    fn conclusion(&self) -> Progress {
        match &self.history.sequential {
            Verdict::Open(order) => order.conclude(&self.history.ops),
            Verdict::Violated => Progress::Impossible,
        }
    }
}

#[test]
fn after_every_read_it_agrees_with_the_checker_for_recorded_histories() {
    let mut endings = [0; 3];
    for seed in random_seeds(0..400) {
        let mut rng = Rng::new(seed, Purpose::Generate, 402);
        let (mut clients, mut recorded) = (Clients::default(), batch::History::default());
        let (mut writes, mut sessions) = ([Vec::new(), Vec::new()], [0, 1, 2]);
        let mut verdicts = [true; 2];
        for number in 3..24 {
            let (client, key) = (rng.between(0, 2) as u16, rng.between(0, 1) as usize);
            if rng.percent(5) {
                clients.history.start_session(NodeId(client));
                sessions[usize::from(client)] = number;
            }
            let (process, name) = (sessions[usize::from(client)], ["x", "y"][key]);
            let mut record =
                |action| recorded.ops.push(batch::Op { process, key: key as u32, action });
            if rng.percent(45) {
                writes[key].push(clients.put(client, name, "same value"));
                record(Action::Write(clients.requests as i64));
                continue;
            }
            let age = *rng.pick(&[1, 1, 1, 2, 2]);
            let write = writes[key].len().checked_sub(age).map(|place| &writes[key][place]);
            record(Action::Read(write.map(|(id, _)| id.number as i64)));
            verdicts = clients.get(client, name, write);
            let report = batch::check(&recorded, 1_000_000).expect("unique values");
            let expected = [Model::CausalConvergence, Model::Sequential]
                .map(|model| *report.verdict(model) == batch::Verdict::Holds);
            assert_eq!(verdicts, expected, "seed {seed}: {:?}", recorded.ops);
            if !verdicts[0] {
                break;
            }
        }
        endings[verdicts.iter().filter(|holds| **holds).count()] += 1;
    }
    assert!(endings.iter().all(|count| *count >= 3), "{endings:?}");
}

#[test]
fn anomalies_are_found_across_any_number_of_other_operations() {
    let mut clients = Clients::default();
    let bystander = |clients: &mut Clients| {
        for _ in 0..1_000 {
            let write = clients.put(3, "z", "1");
            assert!(clients.get(4, "z", Some(&write))[0]);
        }
    };
    clients.put(1, "x", "1");
    assert_eq!(clients.get(1, "y", None), [true, true]);
    bystander(&mut clients);
    clients.put(2, "y", "1");
    assert_eq!(clients.get(2, "x", None), [true, false]);
    bystander(&mut clients);
    assert_eq!(clients.get(1, "x", None), [false, false]);
}

/// c1 writes x and never sees c2's writes of y, so each of its reads moves it ahead of all of c2.
#[test]
fn a_postponed_search_is_made_up_for_at_the_end() {
    let mut clients = Clients::default();
    for _ in 0..1_000 {
        let write = clients.put(2, "y", "1");
        clients.get(2, "y", Some(&write));
        clients.put(1, "x", "1");
        assert_eq!(clients.get(1, "y", None), [true, true]);
    }
    assert_matches!(clients.history.sequential_judgement(), Judgement::TooEarly(_));
    assert_eq!(clients.conclusion(), Progress::Ordered);
    assert!(clients.get(2, "x", None)[0]);
    assert_eq!(clients.conclusion(), Progress::Impossible);
}

#[test]
fn a_session_need_not_see_a_write_that_it_gave_up() {
    let mut clients = Clients::default();
    let abandoned = clients.begin(1, "x", "a");
    assert_eq!(clients.get(1, "x", None), [true, true]);
    assert_eq!(clients.get(1, "x", Some(&abandoned)), [true, true]);
    assert_eq!(clients.get(1, "x", None), [false, false]);
}

#[test]
fn a_write_that_was_given_up_still_follows_its_sessions_earlier_writes() {
    let mut clients = Clients::default();
    clients.put(1, "x", "a");
    let abandoned = clients.begin(1, "y", "b");
    assert_eq!(clients.get(2, "y", Some(&abandoned)), [true, true]);
    assert_eq!(clients.get(2, "x", None), [false, false]);
}

#[test]
fn a_read_must_return_what_some_client_wrote_to_its_key() {
    let stranger = RequestId { client: NodeId(1), number: 7 };
    for (key, value, writer) in [("y", "a", None), ("x", "b", None), ("x", "a", Some(stranger))] {
        let mut clients = Clients::default();
        let (id, _) = clients.put(1, "x", "a");
        assert_eq!(clients.get(2, key, Some(&(writer.unwrap_or(id), value.into()))), [false; 2]);
    }
}
