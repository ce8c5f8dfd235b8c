//! Finds floods of messages. A flood would take minutes to simulate up to the deadline for progress,
//! so it is a violation by itself.

use super::declare::check;
use super::hints::{Diagnosis, Rule};
use crate::declare::Config;
use crate::message::{Message, short};
use happens_before::check::Finding;
use happens_before::process::NodeId;
use std::collections::BTreeMap;

const MESSAGES_PER_SECOND_MAX: u32 = 1_000;
/// No sensible election timeout lets this many terms pass in a second.
const TERMS_PER_SECOND_MAX: u64 = 30;

/// The messages on one link in one second.
#[derive(Clone, Default)]
struct Traffic {
    second: u64,
    count: u32,
    by_type: BTreeMap<String, u32>,
    /// The term that the sender had reported at the first of them.
    first_term: u64,
}

#[derive(Clone, Default)]
pub struct Floods(BTreeMap<[NodeId; 2], Traffic>);

impl Floods {
    /// Counts a message.
    pub fn count(
        &mut self,
        link: [NodeId; 2],
        message: &Message,
        now_us: u64,
        config: &Config,
    ) -> Option<Diagnosis> {
        let (traffic, second) = (self.0.entry(link).or_default(), now_us / 1_000_000);
        if traffic.count == 0 || traffic.second != second {
            *traffic = Traffic { second, first_term: message.term, ..Traffic::default() };
        }
        traffic.count += 1;
        *traffic.by_type.entry(message.body.kind.clone()).or_default() += 1;
        (traffic.count == MESSAGES_PER_SECOND_MAX)
            .then(|| traffic.diagnosis(link, message.term, config))
    }
}

impl Traffic {
    fn diagnosis(&self, link: [NodeId; 2], term: u64, config: &Config) -> Diagnosis {
        let [from, to] = link.map(|it| config.name(it));
        let mut statement = format!("{from} sent {} messages to {to} within a second.", self.count);
        if let Some((kind, count)) = self.by_type.iter().max_by_key(|it| it.1) {
            statement += &format!(" The type of {count} of them is “{}”.", short(kind, 40));
        }
        let finding = Finding::new(check::PROGRESS, link[0], statement);
        if term > self.first_term + TERMS_PER_SECOND_MAX {
            return Diagnosis::new(finding, &[Rule::Timers]).and(format!(
                "Meanwhile its term rose from {} to {term}, so election timers fire far too often.",
                self.first_term
            ));
        }
        Diagnosis::new(
            finding,
            &[Rule::Replicate, Rule::TruncateOnConflict, Rule::Timers, Rule::Elect],
        )
    }
}
