//! What is said of a random run at a random instant is true of it. The sentences are read back, and
//! what they claim of nodes, links and messages is looked up without the code that said it: in the
//! kernel, and in what happened later.

use super::*;
use crate::catalogue::{CATALOGUE, FILES, FOLDER};
use crate::explore::random_text_of;
use crate::protocols::{FOLDERS, Folder};
use crate::view::Status;
use crate::world::{EventId, Reason};
use alloc::vec;

/// Claims that were looked up, by what they are about.
#[derive(Debug, Default)]
struct Seen {
    answers: usize,
    standings: usize,
    ways: usize,
    losses: usize,
    reach: usize,
}

/// A run that is known to its end, at one instant.
struct Instant<'a> {
    run: &'a Run,
    asked: &'a WhyNot,
}

impl Instant<'_> {
    fn node(&self, word: &str) -> Option<NodeId> {
        let word = word.trim_matches(|c: char| !c.is_alphanumeric());
        let place = self.run.names().iter().position(|name| name == word)?;
        Some(NodeId(place as u16))
    }

    /// All nodes that a piece of a sentence names.
    fn nodes(&self, words: &str) -> Vec<NodeId> {
        words.split(' ').filter_map(|word| self.node(word.trim_end_matches("'s"))).collect()
    }

    #[track_caller]
    fn holds(&self, claim: bool, sentence: &str) {
        let at_us = self.run.time_us();
        assert!(claim, "at {at_us} µs: “{sentence}” in {:#?}\n{}", self.asked, self.run.text());
    }

    /// "n3 is down", "n3 is paused", wherever it stands.
    fn standings(&self, sentence: &str, seen: &mut Seen) {
        let words: Vec<&str> = sentence.split(' ').collect();
        for window in words.windows(3) {
            let Some(id) = self.node(window[0]).filter(|_| window[1] == "is") else { continue };
            let status = match window[2].trim_end_matches(['.', ',', ';', ':']) {
                "down" => Status::Down,
                "paused" => Status::Paused,
                _ => continue,
            };
            seen.standings += 1;
            self.holds(self.run.world().kernel.node(id).standing() == status, sentence);
        }
    }

    /// Messages that left before now, from one of these to one of those, all if there are none.
    fn letters(&self, from: &[NodeId], to: &[NodeId]) -> Vec<EventId> {
        let among = |nodes: &[NodeId], id: &NodeId| nodes.is_empty() || nodes.contains(id);
        let sent = self.run.events().iter().zip(0..);
        let is = |event: &TraceEvent| {
            event.what == TraceEventKind::Send && among(from, &event.node) && among(to, &event.peer)
        };
        sent.filter(|(event, _)| is(event)).map(|(_, id)| id).collect()
    }

    /// Whether one of these messages ends as `what` says, from an event on.
    fn ends(&self, letters: &[EventId], what: &[TraceEventKind], from: usize) -> bool {
        let later = self.run.all_events()[from..].iter();
        later.into_iter().any(|event| what.contains(&event.what) && letters.contains(&event.cause))
    }

    /// "The answers from n2 and n3 are on their way." "c1's request to n2 was lost in the network."
    fn ways(&self, sentence: &str, seen: &mut Seen) {
        let places = [" on its way", " on their way", " in the network"];
        let Some((before, behind)) = places.iter().find_map(|place| sentence.split_once(place))
        else {
            return;
        };
        let (lost, held) = (before.ends_with(" lost"), before.ends_with(" held up"));
        let (from, to) = if let Some((asks, asked)) =
            before.split_once("'s request to ").or(before.split_once("'s requests to "))
        {
            (self.nodes(asks), self.nodes(asked))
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
            (Vec::new(), [self.nodes(before), self.nodes(behind)].concat())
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
            let letters = self.letters(from, to);
            if lost {
                seen.losses += 1;
                self.holds(self.ends(&letters, &[TraceEventKind::Lost], 0), sentence);
            } else {
                // What is on its way ends later, or not before the run does.
                let open = |letter: &EventId| {
                    !self.ends(&[*letter], &[TraceEventKind::Receive, TraceEventKind::Lost], 0)
                };
                let ends =
                    self.ends(&letters, &[TraceEventKind::Receive, TraceEventKind::Lost], now);
                seen.ways += usize::from(!held);
                self.holds(ends || letters.iter().any(open), sentence);
            }
        }
    }

    /// Who keeps the key that Dynamo's replicas are asked about, if nobody stands in for them: so
    /// many from its place on the ring on.
    fn replicas(&self, headline: &str) -> Option<Vec<NodeId>> {
        let (_, after) = headline.split_once("the replicas of “")?;
        let (key, _) = after.split_once('”')?;
        let text = self.run.text();
        let set = |name| text.lines().find_map(|line| line.strip_prefix(name));
        if set("set quorum ") == Some("sloppy") {
            return None;
        }
        let kept = set("set n ").map_or(3, |n| n.parse().unwrap());
        let servers = self.run.world().kernel.servers;
        let place = (key.bytes().map(u64::from).sum::<u64>() % u64::from(servers)) as u16;
        Some((0..kept.min(servers)).map(|step| NodeId((place + step) % servers)).collect())
    }

    /// Nobody can say that too few are in reach when enough are.
    fn reach(&self, seen: &mut Seen) {
        let kernel = &self.run.world().kernel;
        let ready = |id: NodeId| kernel.node(id).ready();
        let servers = || (0..kernel.servers).map(NodeId);
        let reaches = |a: NodeId, b: NodeId| {
            ready(a) && ready(b) && kernel.links.connected(a, b) && kernel.links.connected(b, a)
        };
        let because = &self.asked.because;
        for (place, Reason { sentence, .. }) in because.iter().enumerate() {
            if sentence.starts_with("It cannot get that many") {
                let headline = &because[place - 1].sentence;
                let need = headline.split(" of the ").nth(1).unwrap().split(' ').next().unwrap();
                let me = self.nodes(headline)[0];
                let asked = self.replicas(headline).unwrap_or_else(|| servers().collect());
                let reached = asked.iter().filter(|&&other| reaches(me, other)).count();
                seen.reach += 1;
                self.holds(reached < need.parse().unwrap(), sentence);
            }
            if let Some((_, group)) = sentence.split_once(" reach each other is ") {
                // Who has no vote is not counted in it.
                let group = self.nodes(group);
                let size = |id| servers().filter(|&other| reaches(id, other)).count();
                let largest = servers().filter(|&id| ready(id)).map(size).max();
                let is_one = group.iter().any(|&id| group.iter().all(|&other| reaches(id, other)));
                seen.reach += 1;
                self.holds(is_one && largest >= Some(group.len()), sentence);
            }
        }
    }
}

/// Looks at a run at so many instants.
fn look(text: &str, instants: u64, seen: &mut Seen) {
    let mut run = Run::new(text).unwrap_or_else(|wrong| panic!("{wrong:?} in\n{text}"));
    run.finish();
    let end_us = run.time_us();
    for place in 1..instants {
        run.seek(end_us / instants * place + 37 * place);
        let all = run.why_not();
        for operation in run.world().members.history().iter() {
            let client = &run.names()[operation.id.client.index()];
            let about = format!("Why has {client} had no answer");
            let is_asked = all.iter().any(|one| one.question.starts_with(&about));
            let clients = all.iter().filter(|one| one.question.starts_with("Why has c")).count();
            // Whoever waits has an answer to why.
            assert!(
                !run.is_awaited(operation) || is_asked || clients == CLIENTS,
                "{client} waits for {} at {} µs of\n{text}",
                operation.request,
                run.time_us()
            );
        }
        for asked in &all {
            let instant = Instant { run: &run, asked };
            seen.answers += 1;
            instant.reach(seen);
            for because in &asked.because {
                assert!(because.sentence.ends_with('.'), "{because:?}");
                instant.standings(&because.sentence, seen);
                instant.ways(&because.sentence, seen);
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

fn look_at_all(seeds: core::ops::Range<u64>, instants: u64) {
    let mut all = Seen::default();
    let mut silent = Vec::new();
    for folder in FOLDERS {
        let declaration = folder.declaration;
        let mut seen = Seen::default();
        for seed in seeds.clone() {
            look(&random_text_of(declaration.name, seed, &[]), instants, &mut seen);
        }
        // The instants may all miss a short wait, so look closely at the protocol's own scenarios.
        for (entry, file) in CATALOGUE.iter().zip(FILES) {
            if seen.answers == 0 && file.folder == folder.name {
                look(entry.text, 100, &mut seen);
            }
        }
        if seen.answers == 0 && has_explanations(folder) {
            silent.push(declaration.name);
        }
        all.answers += seen.answers;
        all.standings += seen.standings;
        all.ways += seen.ways;
        all.losses += seen.losses;
        all.reach += seen.reach;
    }
    assert_eq!(silent, [""; 0]);
    let Seen { standings, ways, losses, reach, .. } = all;
    assert!(standings.min(ways).min(losses).min(reach) > 0, "{all:?}");
}

#[test]
fn what_is_said_of_random_runs_is_true_of_them() {
    look_at_all(0..1, 7);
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
        let mut seen = Seen::default();
        look(&text, 300, &mut seen);
        assert!(seen.ways > 0, "{protocol}");
    }
}

/// Others stand in for replicas that are cut off, and where they may not the rest is too few.
#[test]
#[ignore = "long"]
fn whether_enough_replicas_can_answer_is_true() {
    for seed in 2..12 {
        look(&random_text_of("dynamo", seed, &[]), 30, &mut Seen::default());
    }
}

#[test]
#[ignore = "long"]
fn what_is_said_of_many_random_runs_is_true_of_them() {
    look_at_all(0..200, 30);
}
