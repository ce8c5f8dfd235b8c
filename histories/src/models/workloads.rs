//! Workloads that have a checker of their own and no choice of consistency model.

mod echo;
mod etcd;
mod kafka;

use super::calls::Call;
use super::{Consistency, Opened};
use crate::formats::{Event, Unreadable};
use crate::question::Asked;

/// A workload with a checker of its own. A history's operations show which one it is of.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "clap", derive(clap::ValueEnum))]
#[non_exhaustive]
pub enum Workload {
    /// Maelstrom's echo. Checks that each reply repeats its request.
    Echo,
    /// The kafka workload of Jepsen or Maelstrom: send, poll, txn, assign and subscribe.
    Kafka,
    /// etcd's robustness tests: ranges, transactions, leases and revisions.
    Etcd,
}

impl Workload {
    /// Its name on the command line.
    pub fn name(self) -> &'static str {
        match self {
            Workload::Echo => "echo",
            Workload::Kafka => "kafka",
            Workload::Etcd => "etcd",
        }
    }

    /// The workload that has the functions of these events.
    pub(crate) fn guess(events: &[Event]) -> Option<Workload> {
        events.iter().find_map(|event| match event.function.as_str() {
            "echo" => Some(Workload::Echo),
            "txn" if kafka::has_steps(&event.value) => Some(Workload::Kafka),
            "send"
            | "poll"
            | "assign"
            | "subscribe"
            | "commit_offsets"
            | "list_committed_offsets" => Some(Workload::Kafka),
            _ => None,
        })
    }

    /// The one way in which it is judged.
    pub(crate) fn consistency(self) -> Consistency {
        match self {
            Workload::Echo | Workload::Kafka => Consistency::Tally,
            Workload::Etcd => Consistency::Linearizable,
        }
    }

    /// Prepares to judge its operations.
    pub(crate) fn open(self, calls: Vec<Call>, asked: &Asked) -> Result<Opened, Unreadable> {
        let judgement = match self {
            Workload::Echo => echo::judge(&calls)?,
            Workload::Kafka => kafka::judge(&calls, asked.format)?,
            Workload::Etcd => return etcd::open(calls, asked),
        };
        Ok(Opened::settled(calls, judgement))
    }
}
