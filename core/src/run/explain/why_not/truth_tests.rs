//! Tests that the reasons given for random runs are true. It parses each sentence, and checks its
//! claims about nodes, links and messages independently of the code that wrote it: against the
//! kernel, and against what happened later.

use super::*;
use crate::catalogue::{CATALOGUE, FILES, FOLDER};
use crate::explore::random_text_of;
use crate::protocols::{FOLDERS, Folder};
use crate::test_seeds::random_seeds;
use crate::view::Status;
use crate::world::{EventId, Reason};
use crate::world::{TraceEvent, TraceEventKind};
use alloc::vec;

/// How many claims of each kind have been checked.
#[derive(Debug, Default)]
struct Checked {
    answers: usize,
    statuses: usize,
    in_flight: usize,
    losses: usize,
    reach: usize,
}

/// One question and its answer, at one instant of a run that has been played to its end.
struct Instant<'a> {
    run: &'a Run,
    answer: &'a WhyNot,
}

impl Instant<'_> {
    fn node(&self, word: &str) -> Option<NodeId> {
        let word = word.trim_matches(|c: char| !c.is_alphanumeric());
        let index = self.run.names().iter().position(|name| name == word)?;
        Some(NodeId(index as u16))
    }

    /// All nodes that a piece of a sentence names.
    fn nodes(&self, words: &str) -> Vec<NodeId> {
        words.split(' ').filter_map(|word| self.node(word.trim_end_matches("'s"))).collect()
    }

    #[track_caller]
    fn assert_claim(&self, claim: bool, sentence: &str) {
        let at_us = self.run.time_us();
        assert!(claim, "at {at_us} µs: “{sentence}” in {:#?}\n{}", self.answer, self.run.text());
    }

    /// Checks "n3 is down" and "n3 is paused", anywhere in a sentence.
    fn statuses(&self, sentence: &str, checked: &mut Checked) {
        let words: Vec<&str> = sentence.split(' ').collect();
        for window in words.windows(3) {
            let Some(id) = self.node(window[0]).filter(|_| window[1] == "is") else { continue };
            let status = match window[2].trim_end_matches(['.', ',', ';', ':']) {
                "down" => Status::Down,
                "paused" => Status::Paused,
                _ => continue,
            };
            checked.statuses += 1;
            self.assert_claim(
                self.run.world().kernel.node(id).effective_status() == status,
                sentence,
            );
        }
    }

    /// The messages sent so far from one of `from` to one of `to`. An empty list matches any node.
    fn messages(&self, from: &[NodeId], to: &[NodeId]) -> Vec<EventId> {
        let among = |nodes: &[NodeId], id: &NodeId| nodes.is_empty() || nodes.contains(id);
        let sent = self.run.events().iter().zip(0..);
        let is = |event: &TraceEvent| {
            event.what == TraceEventKind::Send && among(from, &event.node) && among(to, &event.peer)
        };
        sent.filter(|(event, _)| is(event)).map(|(_, id)| id).collect()
    }

    /// Whether one of these messages has an event of a kind in `what`, at index `from` or later.
    fn ends(&self, messages: &[EventId], what: &[TraceEventKind], from: usize) -> bool {
        let later = self.run.all_events()[from..].iter();
        later.into_iter().any(|event| what.contains(&event.what) && messages.contains(&event.cause))
    }

    /// Checks claims about messages, such as "The answers from n2 and n3 are on their way." and
    /// "c1's request to n2 was lost in the network."
    fn in_flight(&self, sentence: &str, checked: &mut Checked) {
        let phrases = [" on its way", " on their way", " in the network"];
        let Some((before, after)) = phrases.iter().find_map(|phrase| sentence.split_once(phrase))
        else {
            return;
        };
        let (lost, held) = (before.ends_with(" lost"), before.ends_with(" held up"));
        let (from, to) = if let Some((sender, receivers)) =
            before.split_once("'s request to ").or(before.split_once("'s requests to "))
        {
            (self.nodes(sender), self.nodes(receivers))
        } else if let Some((_, from)) =
            ["he answer", "he acknowledgement"].iter().find_map(|what| before.split_once(what))
        {
            (self.nodes(from), Vec::new())
        } else if let Some(from) = ["answer", "acknowledgement", "request", "word of it"]
            .iter()
            .find_map(|what| before.strip_suffix(&format!("'s {what} is")))
        {
            (self.nodes(from.rsplit(' ').next().unwrap()), Vec::new())
        } else if before == "It is"
            || ["The question", "The request"].iter().any(|it| before.starts_with(it)) && !lost
        {
            (Vec::new(), [self.nodes(before), self.nodes(after)].concat())
        } else {
            return;
        };
        let now = self.run.events().len();
        let each = |nodes: &[NodeId]| match nodes {
            [] => vec![Vec::new()],
            _ => nodes.iter().map(|&node| vec![node]).collect(),
        };
        let (from, to) = (each(&from), each(&to));
        for (from, to) in from.iter().flat_map(|from| to.iter().map(move |to| (from, to))) {
            let messages = self.messages(from, to);
            if lost {
                checked.losses += 1;
                self.assert_claim(self.ends(&messages, &[TraceEventKind::Lost], 0), sentence);
            } else {
                // A message in flight is received or lost later, or outlasts the run.
                let open = |message: &EventId| {
                    !self.ends(&[*message], &[TraceEventKind::Receive, TraceEventKind::Lost], 0)
                };
                let ends =
                    self.ends(&messages, &[TraceEventKind::Receive, TraceEventKind::Lost], now);
                checked.in_flight += usize::from(!held);
                self.assert_claim(ends || messages.iter().any(open), sentence);
            }
        }
    }

    /// The Dynamo replicas of the key that the headline names: the first N servers from the key's
    /// position on the ring. `None` with a sloppy quorum, where others can stand in.
    fn replicas(&self, headline: &str) -> Option<Vec<NodeId>> {
        let (_, after) = headline.split_once("the replicas of “")?;
        let (key, _) = after.split_once('”')?;
        let text = self.run.text();
        let set = |name| text.lines().find_map(|line| line.strip_prefix(name));
        if set("set quorum ") == Some("sloppy") {
            return None;
        }
        let replicas = set("set n ").map_or(3, |n| n.parse().unwrap());
        let servers = self.run.world().kernel.servers;
        let index = (key.bytes().map(u64::from).sum::<u64>() % u64::from(servers)) as u16;
        Some((0..replicas.min(servers)).map(|step| NodeId((index + step) % servers)).collect())
    }

    /// Checks claims that too few servers are reachable.
    fn reach(&self, checked: &mut Checked) {
        let kernel = &self.run.world().kernel;
        let ready = |id: NodeId| kernel.node(id).ready();
        let servers = || (0..kernel.servers).map(NodeId);
        let reaches = |a: NodeId, b: NodeId| {
            ready(a) && ready(b) && kernel.links.connected(a, b) && kernel.links.connected(b, a)
        };
        let reasons = &self.answer.because;
        for (index, Reason { sentence, .. }) in reasons.iter().enumerate() {
            if sentence.starts_with("It cannot get that many") {
                let headline = &reasons[index - 1].sentence;
                let need = headline.split(" of the ").nth(1).unwrap().split(' ').next().unwrap();
                let me = self.nodes(headline)[0];
                let replicas = self.replicas(headline).unwrap_or_else(|| servers().collect());
                let reached = replicas.iter().filter(|&&other| reaches(me, other)).count();
                checked.reach += 1;
                self.assert_claim(reached < need.parse().unwrap(), sentence);
            }
            if let Some((_, group)) = sentence.split_once(" reach each other is ") {
                // The group leaves out servers that have no vote.
                let group = self.nodes(group);
                let size = |id| servers().filter(|&other| reaches(id, other)).count();
                let largest = servers().filter(|&id| ready(id)).map(size).max();
                let is_one = group.iter().any(|&id| group.iter().all(|&other| reaches(id, other)));
                checked.reach += 1;
                self.assert_claim(is_one && largest >= Some(group.len()), sentence);
            }
        }
    }
}

/// Checks the reasons at evenly spaced instants of a run.
fn check_run(text: &str, instants: u64, checked: &mut Checked) {
    let mut run = Run::new(text).unwrap_or_else(|errors| panic!("{errors:?} in\n{text}"));
    run.finish();
    let end_us = run.time_us();
    for index in 1..instants {
        run.seek(end_us / instants * index + 37 * index);
        let all = run.why_not();
        for operation in run.world().members.history().iter() {
            let client = &run.names()[operation.id.client.index()];
            let about = format!("Why has {client} had no answer");
            let is_asked = all.iter().any(|one| one.question.starts_with(&about));
            let clients = all.iter().filter(|one| one.question.starts_with("Why has c")).count();
            // Every waiting client gets an explanation.
            assert!(
                !run.is_awaited(operation) || is_asked || clients == CLIENTS_MAX,
                "{client} waits for {} at {} µs of\n{text}",
                operation.request,
                run.time_us()
            );
        }
        for answer in &all {
            let instant = Instant { run: &run, answer };
            checked.answers += 1;
            instant.reach(checked);
            for reason in &answer.because {
                assert!(reason.sentence.ends_with('.'), "{reason:?}");
                instant.statuses(&reason.sentence, checked);
                instant.in_flight(&reason.sentence, checked);
            }
        }
    }
}

/// Whether anybody waits in this protocol: it has clients, or a file that explains its own waits.
fn has_explanations(folder: &Folder) -> bool {
    extern crate std;
    let root = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let file = root.join(FOLDER).join(folder.name).join("why_not.rs");
    !folder.declaration.operations.is_empty() || file.exists()
}

fn check_all_protocols(seeds: core::ops::Range<u64>, instants: u64) {
    let mut all = Checked::default();
    let mut silent = Vec::new();
    for folder in FOLDERS {
        let declaration = folder.declaration;
        let mut checked = Checked::default();
        for seed in seeds.clone() {
            check_run(&random_text_of(declaration.name, seed, &[]), instants, &mut checked);
        }
        // The instants may all miss a short wait, so look closely at the protocol's own scenarios.
        for (entry, file) in CATALOGUE.iter().zip(FILES) {
            if checked.answers == 0 && file.folder == folder.name {
                check_run(entry.text, 100, &mut checked);
            }
        }
        if checked.answers == 0 && has_explanations(folder) {
            silent.push(declaration.name);
        }
        all.answers += checked.answers;
        all.statuses += checked.statuses;
        all.in_flight += checked.in_flight;
        all.losses += checked.losses;
        all.reach += checked.reach;
    }
    assert_eq!(silent, [""; 0]);
    let Checked { statuses, in_flight, losses, reach, .. } = all;
    assert!(statuses.min(in_flight).min(losses).min(reach) > 0, "{all:?}");
}

#[test]
fn the_reasons_given_for_random_runs_are_true() {
    check_all_protocols(0..1, 7);
}

#[test]
fn what_a_slow_node_has_not_sent_is_not_on_its_way() {
    for (protocol, lines) in [
        ("raft", "client c1 every 100ms put x"),
        ("multipaxos", "client c1 every 100ms put x"),
        ("primary-backup", "set mode sync\nclient c1 every 100ms put x"),
    ] {
        let text = format!(
            "protocol {protocol}\nnodes 3\nseed 7\nlatency 1ms\n{lines}\n\
             at 1ms slow n1 n2 n3 c1 by 6ms\nat 700ms crash leader\nend 1500ms\n"
        );
        let mut checked = Checked::default();
        check_run(&text, 300, &mut checked);
        assert!(checked.in_flight > 0, "{protocol}");
    }
}

/// With a sloppy quorum, others stand in for replicas that are cut off. Otherwise too few remain.
#[test]
#[ignore = "long"]
fn whether_enough_replicas_can_answer_is_true() {
    for seed in random_seeds(2..12) {
        check_run(&random_text_of("dynamo", seed, &[]), 30, &mut Checked::default());
    }
}

#[test]
#[ignore = "long"]
fn the_reasons_given_for_many_random_runs_are_true() {
    check_all_protocols(random_seeds(0..50), 30);
}
