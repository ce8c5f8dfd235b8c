//! Workloads that have a checker of their own and no choice of consistency model.

mod echo;
mod etcd;
mod kafka;

use super::calls::Call;
use super::{Consistency, Opened};
use crate::formats::{Event, Unreadable};
use crate::question::Asked;

/// A workload that has its own checker. It is usually recognised from the history's operations.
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
    /// The name of the workload on the command line.
    pub fn name(self) -> &'static str {
        match self {
            Workload::Echo => "echo",
            Workload::Kafka => "kafka",
            Workload::Etcd => "etcd",
        }
    }

    /// Guesses the workload from the functions of these events.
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

    /// The only consistency model that the workload can be checked for.
    pub(crate) fn consistency(self) -> Consistency {
        match self {
            Workload::Echo | Workload::Kafka => Consistency::Tally,
            Workload::Etcd => Consistency::Linearizable,
        }
    }

    /// Prepares the check of the workload's operations.
    pub(crate) fn open(self, calls: Vec<Call>, asked: &Asked) -> Result<Opened, Unreadable> {
        let judgement = match self {
            Workload::Echo => echo::judge(&calls)?,
            Workload::Kafka => kafka::judge(&calls, asked.format)?,
            Workload::Etcd => return etcd::open(calls, asked),
        };
        Ok(Opened::settled(calls, judgement))
    }
}
