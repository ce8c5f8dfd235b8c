//! The consistency models that a history can be checked against, and their names.

use happens_before_consistency::{causal, transactions};
use std::str::FromStr;

/// The consistency model to check a history against.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Consistency {
    /// A single total order of all operations that respects real time (Herlihy and Wing 1990).
    Linearizable,
    /// A model for reads and writes: sequential, causal, PRAM or a session guarantee.
    Views(causal::Model),
    /// A transaction isolation level, from read uncommitted to strict serializable.
    Isolation(transactions::Model),
    /// No value is lost, duplicated, unexpected or out of bounds, as in Jepsen's counting checkers.
    Tally,
}

impl Consistency {
    /// Iterates over all consistency models.
    pub fn all() -> impl Iterator<Item = Consistency> {
        let views = causal::Model::ALL.into_iter().rev().map(Consistency::Views);
        let isolation = transactions::Model::ALL.into_iter().rev().map(Consistency::Isolation);
        let others = [Consistency::Linearizable, Consistency::Tally].into_iter();
        others.chain(views).chain(isolation)
    }

    /// The name in prose, such as "snapshot isolation".
    pub fn words(self) -> &'static str {
        match self {
            Consistency::Linearizable => "linearizable",
            Consistency::Views(model) => model.name(),
            Consistency::Isolation(model) => model.name(),
            Consistency::Tally => "tally",
        }
    }

    /// Whether this is an isolation level in which a transaction follows all that ended before it began.
    pub(crate) fn orders_by_real_time(self) -> bool {
        fn is_strong(model: transactions::Model) -> bool {
            model == transactions::Model::StrongReadUncommitted
                || model.implies().iter().copied().any(is_strong)
        }
        matches!(self, Consistency::Isolation(model) if is_strong(model))
    }

    /// The name on the command line, such as `snapshot-isolation` or `causal`.
    pub fn name(self) -> String {
        self.words().trim_end_matches(" consistency").to_lowercase().replace(' ', "-")
    }
}

impl FromStr for Consistency {
    type Err = String;

    fn from_str(name: &str) -> Result<Consistency, String> {
        let wanted = name.to_lowercase().replace(['_', ' '], "-");
        Consistency::all().find(|it| it.name() == wanted).ok_or_else(|| {
            let names: Vec<String> = Consistency::all().map(Consistency::name).collect();
            format!("unknown consistency model {name}; choose from {}", names.join(", "))
        })
    }
}
