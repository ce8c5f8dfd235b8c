//! The sequential specification of etcd: keys with revisions and leases, and transactions on them.
//! All keys share one revision counter, so the store is checked as a whole.

use crate::models::shared::Tree;
use crate::value::Value;
use happens_before_consistency::linear::{Outcomes, Specification};
use std::collections::BTreeSet;

/// The maximum number of keys listed when a state or a response is described.
const KEYS_SHOWN: usize = 6;

/// The specification of the store.
#[derive(Default)]
pub struct Store {
    /// The revisions whose writers are known from the responses.
    pub claimed: BTreeSet<i64>,
    /// The highest unclaimed revision that can affect a response.
    pub last_unclaimed: i64,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Input {
    pub request: Request,
    pub limit: Option<Limit>,
}

/// The revisions that an unanswered transaction could have created.
#[derive(Clone, Debug, PartialEq)]
pub struct Limit {
    /// The revisions at which reads found a value that the transaction puts.
    pub attributed: Vec<i64>,
    /// Whether it could have created a revision that no response accounts for.
    pub may_take_unclaimed: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    revision: i64,
    entries: Tree<String, Entry>,
    leases: Tree<i64, ()>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    pub value: Value,
    /// The revision of its last change.
    pub revision: i64,
    /// The number of puts since the key was created.
    pub version: i64,
    /// The id of the attached lease, or 0 if there is none.
    pub lease: i64,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Request {
    Range(Step),
    Txn {
        conditions: Vec<Condition>,
        then: Vec<Step>,
        otherwise: Vec<Step>,
    },
    Grant(i64),
    Revoke(i64),
    /// The name of a request that changes no key and whose response is not checked.
    Unchecked(&'static str),
}

/// The revision or version that a key must have. Both are 0 for a key that does not exist.
#[derive(Clone, Debug, PartialEq)]
pub enum Condition {
    Revision(String, i64),
    Version(String, i64),
}

#[derive(Clone, Debug, PartialEq)]
pub enum Step {
    /// An empty `end` means only the key `start`, and a `limit` of 0 means no limit.
    Range {
        start: String,
        end: String,
        limit: usize,
    },
    Put {
        key: String,
        value: Value,
        lease: i64,
    },
    Delete(String),
}

/// A response. A revision or version of 0 means that it was not recorded, and matches anything.
#[derive(Clone, Debug, Default)]
pub struct Response {
    pub revision: i64,
    /// Whether a condition was false.
    pub failed: bool,
    pub outcomes: Vec<Outcome>,
    /// What a read at a given revision found. It is not compared with the state.
    pub earlier: Vec<(String, Entry)>,
}

/// The result of one step.
#[derive(Clone, Debug, Default)]
pub struct Outcome {
    pub entries: Vec<(String, Entry)>,
    pub count: i64,
    pub deleted: i64,
}

impl Request {
    /// Whether the request can change a key, given its response if it has one.
    pub fn may_write(&self, response: Option<&Response>) -> bool {
        let writes = |steps: &[Step]| steps.iter().any(|step| !matches!(step, Step::Range { .. }));
        match (self, response) {
            (Request::Range(_) | Request::Unchecked(_) | Request::Grant(_), _) => false,
            (Request::Txn { then, otherwise, .. }, None) => writes(then) || writes(otherwise),
            (Request::Txn { then, otherwise, .. }, Some(response)) => {
                writes(if response.failed { otherwise } else { then })
            }
            (Request::Revoke(_), _) => true,
        }
    }
}

impl Store {
    fn allows(&self, limit: &Limit, revision: i64) -> bool {
        let is_unclaimed = || revision <= self.last_unclaimed && !self.claimed.contains(&revision);
        limit.attributed.contains(&revision) || limit.may_take_unclaimed && is_unclaimed()
    }
}

impl State {
    pub fn apply(&mut self, request: &Request) -> Response {
        let mut changed = false;
        let (failed, steps) = match request {
            Request::Range(step) => (false, std::slice::from_ref(step)),
            Request::Txn { conditions, then, otherwise } => {
                let failed = !conditions.iter().all(|condition| self.meets(condition));
                (failed, if failed { &otherwise[..] } else { &then[..] })
            }
            Request::Grant(lease) => {
                self.leases = self.leases.with(*lease, ());
                (false, &[][..])
            }
            Request::Revoke(lease) => {
                let before = self.entries.clone();
                self.leases = self.leases.without(lease);
                for (key, _) in before.iter().filter(|(_, it)| it.lease != 0 && it.lease == *lease)
                {
                    self.entries = self.entries.without(key);
                    changed = true;
                }
                (false, &[][..])
            }
            Request::Unchecked(_) => (false, &[][..]),
        };
        let outcomes = steps.iter().map(|step| self.take(step, &mut changed)).collect();
        self.revision += i64::from(changed);
        Response { revision: self.revision, failed, outcomes, earlier: Vec::new() }
    }

    fn meets(&self, condition: &Condition) -> bool {
        match condition {
            Condition::Revision(key, is) => {
                self.entries.get(key).map_or_default(|it| it.revision) == *is
            }
            Condition::Version(key, is) => {
                self.entries.get(key).map_or_default(|it| it.version) == *is
            }
        }
    }

    fn take(&mut self, step: &Step, changed: &mut bool) -> Outcome {
        let mut outcome = Outcome::default();
        match step {
            Step::Range { start, end, limit } => {
                let first = self.entries.rank(start);
                let count = match end.as_str() {
                    "" => usize::from(self.entries.get(start).is_some()),
                    "\0" => self.entries.len() - first,
                    _ => self.entries.rank(end).saturating_sub(first),
                };
                outcome.count = count as i64;
                let most = if *limit == 0 { count } else { count.min(*limit) };
                let returned = self.entries.iter_from(first).take(most);
                outcome.entries = returned.map(|(key, it)| (key.clone(), it.clone())).collect();
            }
            Step::Put { lease, .. } if *lease != 0 && self.leases.get(lease).is_none() => {}
            Step::Put { key, value, lease } => {
                let version = self.entries.get(key).map_or(1, |it| it.version + 1);
                let revision = self.revision + 1;
                let entry = Entry { value: value.clone(), revision, version, lease: *lease };
                self.entries = self.entries.with(key.clone(), entry);
                *changed = true;
            }
            Step::Delete(key) => {
                outcome.deleted = i64::from(self.entries.get(key).is_some());
                self.entries = self.entries.without(key);
                *changed |= outcome.deleted > 0;
            }
        }
        outcome
    }
}

impl Response {
    /// Whether this recorded response matches the one that the specification gives.
    fn matches(&self, given: &Response) -> bool {
        let fits = |recorded: i64, given: i64| recorded == 0 || recorded == given;
        let same_entry =
            |((key, one), (other_key, other)): (&(String, Entry), &(String, Entry))| {
                key == other_key
                    && one.value == other.value
                    && fits(one.revision, other.revision)
                    && fits(one.version, other.version)
            };
        let same = |(one, other): (&Outcome, &Outcome)| {
            (one.count, one.deleted, one.entries.len())
                == (other.count, other.deleted, other.entries.len())
                && one.entries.iter().zip(&other.entries).all(same_entry)
        };
        fits(self.revision, given.revision)
            && self.failed == given.failed
            && self.outcomes.iter().zip(&given.outcomes).all(same)
    }
}

impl Specification for Store {
    type State = State;
    type Input = Input;
    type Output = Response;
    type Key = ();

    fn start(&self) -> State {
        State { revision: 1, entries: Tree::default(), leases: Tree::default() }
    }

    fn step(
        &self,
        state: &State,
        Input { request, limit }: &Input,
        output: Option<&Response>,
    ) -> Outcomes<State> {
        let next = state.revision + 1;
        if output.is_some_and(|it| ![0, state.revision, next].contains(&it.revision))
            || limit.as_ref().is_some_and(|limit| !self.allows(limit, next))
        {
            return Outcomes::Illegal;
        }
        let mut after = state.clone();
        let response = after.apply(request);
        if output.is_some_and(|recorded| !recorded.matches(&response)) {
            Outcomes::Illegal
        } else if after.revision == state.revision && after.leases == state.leases {
            Outcomes::Same
        } else {
            Outcomes::One(after)
        }
    }

    fn only_reads(&self, Input { request, limit }: &Input, output: Option<&Response>) -> bool {
        let has_no_revision = |it: &Limit| it.attributed.is_empty() && !it.may_take_unclaimed;
        limit.as_ref().is_some_and(has_no_revision)
            || !matches!(request, Request::Grant(_)) && !request.may_write(output)
    }

    fn tells(&self, Input { request, .. }: &Input, _output: &Response) -> bool {
        matches!(request, Request::Range(_) | Request::Txn { .. })
    }

    fn name_input(&self, Input { request, .. }: &Input) -> String {
        let steps = |steps: &[Step]| steps.iter().map(name_step).collect::<Vec<_>>().join(", ");
        match request {
            Request::Range(step) => name_step(step),
            Request::Txn { conditions, then, .. } if conditions.is_empty() => steps(then),
            Request::Txn { conditions, then, otherwise } => {
                let name = |condition: &Condition| match condition {
                    Condition::Revision(key, revision) => format!("{key} has revision {revision}"),
                    Condition::Version(key, version) => format!("{key} has version {version}"),
                };
                let conditions: Vec<String> = conditions.iter().map(name).collect();
                let (then, otherwise) = (steps(then), steps(otherwise));
                format!("if({}) then({then}) else({otherwise})", conditions.join(" and "))
            }
            Request::Grant(lease) => format!("grant({lease})"),
            Request::Revoke(lease) => format!("revoke({lease})"),
            Request::Unchecked(name) => name.to_string(),
        }
    }

    fn name_output(&self, response: &Response) -> String {
        let Response { revision, failed, outcomes, .. } = response;
        if outcomes.is_empty() && *revision == 0 && !failed {
            return "succeeded".to_string();
        }
        let entries = name_entries(outcomes.iter().flat_map(|it| &it.entries).map(|(k, v)| (k, v)));
        let branch = if *failed { " from its else branch" } else { "" };
        format!("returned {entries}{branch} at revision {revision}")
    }

    fn name_state(&self, state: &State) -> String {
        format!("{} at revision {}", name_entries(state.entries.iter()), state.revision)
    }

    fn weight(&self, state: &State) -> usize {
        300 + state.entries.weight() + state.leases.weight()
    }
}

fn name_step(step: &Step) -> String {
    match step {
        Step::Range { start, end, .. } if end.is_empty() => format!("get({start})"),
        Step::Range { start, end, .. } => format!("range({start}..{end})"),
        Step::Put { key, value, .. } => format!("put({key}, {value})"),
        Step::Delete(key) => format!("delete({key})"),
    }
}

fn name_entries<'a>(entries: impl Iterator<Item = (&'a String, &'a Entry)>) -> String {
    let name = |(key, it): (&String, &Entry)| format!("{key}={}@{}", it.value, it.revision);
    let mut names: Vec<String> = entries.take(KEYS_SHOWN + 1).map(name).collect();
    if let Some(more) = names.get_mut(KEYS_SHOWN) {
        *more = "…".to_string();
    }
    format!("{{{}}}", names.join(", "))
}
