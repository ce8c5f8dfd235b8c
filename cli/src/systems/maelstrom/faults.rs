//! The faults and repairs of a test, read from its scenario, for the progress, history and plots.

use std::collections::{BTreeMap, BTreeSet};

/// For each node, the nodes that it cannot reach.
pub type Grudge = BTreeMap<String, BTreeSet<String>>;

pub enum Action {
    Partition {
        sides: [Vec<String>; 2],
    },
    /// A partition in which each node reaches a different majority, by the links that are cut.
    Ring(Vec<[String; 2]>),
    Heal,
    /// A word such as `kill`, `restart` or `disk-full`, and the nodes.
    Nodes(String, Vec<String>),
}

pub struct Fault {
    pub at_us: u64,
    pub action: Action,
}

/// The `at` lines that `Options::scenario` writes, in order of time, with the nodes' own names.
pub fn of(scenario: &str, names: &[String]) -> Vec<Fault> {
    let name = |word: &str| names.get(word.strip_prefix('n')?.parse::<usize>().ok()?).cloned();
    let list = |words: &str| words.split(' ').filter_map(name).collect::<Vec<_>>();
    let fault = |line: &str| {
        let (time, action) = line.strip_prefix("at ")?.split_once(' ')?;
        let action = match action.split_once(' ') {
            None => Action::Heal,
            Some(("partition", sides)) => {
                let (left, right) = sides.split_once(" | ")?;
                Action::Partition { sides: [list(left), list(right)] }
            }
            Some(("cut", link)) => {
                let (one, other) = link.split_once("--")?;
                Action::Ring(vec![[name(one)?, name(other)?]])
            }
            // Other faults of a disk only prepare a crash, and a restart follows every repair.
            Some(("disk", words)) => {
                let fault = ["full", "fails"].into_iter().find(|it| words.ends_with(it))?;
                Action::Nodes(format!("disk-{fault}"), list(words))
            }
            Some((verb, nodes)) => Action::Nodes(verb.to_string(), list(nodes)),
        };
        Some(Fault { at_us: crate::shared::arguments::time_of(time).ok()?, action })
    };
    let mut faults: Vec<Fault> = scenario.lines().filter_map(fault).collect();
    faults.dedup_by(|later, earlier| match (&mut earlier.action, &mut later.action) {
        (Action::Ring(links), Action::Ring(more)) => {
            links.append(more);
            true
        }
        _ => false,
    });
    faults.sort_by_key(|fault| fault.at_us);
    faults
}

/// The times at which some fault is in force, up to the end of the test.
pub fn periods(faults: &[Fault], end_us: u64) -> Vec<(u64, u64)> {
    let (mut periods, mut active) = (Vec::<(u64, u64)>::new(), 0_u32);
    for fault in faults.iter().filter(|fault| fault.at_us <= end_us) {
        if !fault.action.is_repair() {
            periods.extend((active == 0).then_some((fault.at_us, end_us)));
            active += 1;
        } else if let Some(last) = periods.last_mut() {
            active = active.saturating_sub(1);
            last.1 = if active == 0 { fault.at_us } else { end_us };
        }
    }
    periods
}

impl Action {
    fn is_repair(&self) -> bool {
        match self {
            Action::Nodes(verb, _) => verb == "restart" || verb == "resume",
            action => matches!(action, Action::Heal),
        }
    }

    /// Empty unless it is a partition.
    pub fn grudge(&self) -> Grudge {
        let links: Vec<[&String; 2]> = match self {
            Action::Partition { sides: [left, right] } => {
                left.iter().flat_map(|one| right.iter().map(move |other| [one, other])).collect()
            }
            Action::Ring(links) => links.iter().map(<[String; 2]>::each_ref).collect(),
            _ => Vec::new(),
        };
        let mut grudge = Grudge::new();
        for [one, other] in links {
            grudge.entry(one.clone()).or_default().insert(other.clone());
            grudge.entry(other.clone()).or_default().insert(one.clone());
        }
        grudge
    }

    pub fn words(&self) -> String {
        match self {
            Action::Partition { sides: [left, right] } => {
                format!("partition {} | {}", left.join(" "), right.join(" "))
            }
            Action::Ring(_) => "partition into a ring of majorities".to_string(),
            Action::Heal => "heal".to_string(),
            Action::Nodes(verb, nodes) => format!("{verb} {}", nodes.join(" ")),
        }
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_cuts_of_a_ring_are_one_fault_and_overlapping_faults_are_one_period() {
        let scenario = "at 1s cut n0--n2\nat 1s cut n1--n3\nat 3s heal\nat 6s partition n0 | n1 n2 n3\n\
                        at 9s heal\nat 2s kill n1\nat 4s restart n1\n";
        let faults = super::of(scenario, &["a", "b", "d", "e"].map(String::from));
        let words: Vec<String> = faults.iter().map(|it| it.action.words()).collect();
        assert_eq!(
            words[..4],
            ["partition into a ring of majorities", "kill b", "heal", "restart b"]
        );
        assert_eq!(
            format!("{:?}", faults[0].action.grudge()),
            r#"{"a": {"d"}, "b": {"e"}, "d": {"a"}, "e": {"b"}}"#
        );
        assert_eq!(
            super::periods(&faults, 8_000_000),
            [(1_000_000, 4_000_000), (6_000_000, 8_000_000)]
        );
    }
}
