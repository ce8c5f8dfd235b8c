//! The picture: the states that each replica has been through under the key of the latest operation,
//! with an arrow for each merge. Colour is the replica that accepted an update.

mod state;
mod steps;
#[cfg(test)]
mod tests;

pub(super) use steps::observe;

use super::declare::Invariant;
use super::machine::Action;
use super::message::{Kind, Message};
use super::server::Server;
use super::{Crdt, Node};
use crate::common::pictures::operations::latest_key;
use crate::common::pictures::violations::violation_of;
use crate::kit::figure::{Connector, Figure, Note, Part};
use crate::kit::*;
use alloc::format;
use steps::Step;

type View<'a> = WorldView<'a, Crdt>;

/// A longer label on a message would cover too much of the picture.
const LABEL_CHARS_MAX: usize = 18;

fn server<'a>(view: &'a View, id: NodeId) -> Option<&'a Server> {
    match view.process(id)? {
        Node::Server(server) => Some(server),
        Node::Client(_) => None,
    }
}

/// A client's replica, also while the client is down.
fn replica_of(view: &View, client: NodeId) -> NodeId {
    let (servers, named) = (view.kernel().servers, &view.config().first_servers);
    let place = client.0.saturating_sub(servers);
    named.get(usize::from(place)).copied().flatten().unwrap_or(NodeId(place % servers.max(1)))
}

fn colour(replica: NodeId) -> u64 {
    u64::from(replica.0) + 1
}

pub fn label(message: &Message) -> Option<Chip> {
    let chip = match message {
        Message::State(_) => Chip::outlined("state"),
        Message::Operations(updates) => match &updates[..] {
            [update] => Chip::outlined(steps::without_key(&update.call.to_string()))
                .colour(colour(update.dot.replica)),
            _ => Chip::outlined(format!("{} ops", updates.len())),
        },
        Message::Request(_, call) if call.action == Action::Get => Chip::outlined("get"),
        Message::Request(_, call) => Chip::outlined(steps::without_key(&call.to_string())),
        Message::Reply(_, reply) => Chip::outlined(reply),
        Message::Compare(_) => return None,
    };
    Some(chip).filter(|chip| chip.text.chars().count() <= LABEL_CHARS_MAX)
}

/// The violation that a replica's value of this key has caused, if any.
fn violation<'a>(view: &'a View, id: NodeId, key: &Text) -> Option<&'a Violation> {
    view.violations().iter().find(|it| {
        [Invariant::Specification.index(), Invariant::Overdraft.index()].contains(&it.check)
            && it.nodes.contains(&id)
            && view.evidence(it).keys.iter().any(|it| **it == **key)
    })
}

/// The replicas' steps for one key.
struct Chart<'a> {
    view: &'a View<'a>,
    key: Text,
    steps: Vec<Step>,
    first_column: usize,
    /// How many columns of states are shown.
    columns: usize,
}

impl Chart<'_> {
    fn shown(&self) -> impl DoubleEndedIterator<Item = usize> {
        (0..self.steps.len()).filter(|&at| self.is_shown(at))
    }

    /// A replica's latest state stays in the first column, however old it is.
    fn is_shown(&self, at: usize) -> bool {
        self.steps[at].column >= self.first_column || self.is_latest(at)
    }

    fn is_latest(&self, at: usize) -> bool {
        self.steps[at + 1..].iter().all(|it| it.replica != self.steps[at].replica)
    }

    /// The latest state of n1 is `n1-now`. Earlier ones are named after their times.
    fn name(&self, at: usize) -> String {
        let Step { replica, time_us, .. } = self.steps[at];
        match self.is_latest(at) {
            true => format!("{}-now", server_name(replica)),
            false => format!("{}-{time_us}", server_name(replica)),
        }
    }

    fn previous(&self, at: usize) -> Option<&Step> {
        self.steps[..at].iter().rfind(|it| it.replica == self.steps[at].replica)
    }

    /// The entries that a step has dropped, except those of a counter, which only grow.
    fn dropped(&self, at: usize) -> impl Iterator<Item = &Chip> {
        let step = &self.steps[at];
        let before = self.previous(at).into_iter().flat_map(|it| &it.entries);
        before
            .filter(|it| it.fill == Fill::Held && !self.is_counter() && !step.entries.contains(it))
    }

    fn type_name(&self) -> Option<&'static str> {
        let mut replicas = self.view.servers().filter_map(|id| server(self.view, id));
        let object = replicas.find_map(|server| server.store.objects.get(&self.key))?;
        Some(state::type_name(object, self.view.config().has_two_phase_sets))
    }

    fn is_counter(&self) -> bool {
        self.type_name() == Some(state::COUNTER)
    }

    /// A state: what led to it, its entries, and the value that they add up to.
    fn card(&self, at: usize) -> Part {
        let (view, step) = (self.view, &self.steps[at]);
        let is_complete = server(view, step.replica)
            .is_some_and(|it| self.is_latest(at) && view.checker().is_up_to_date(&it.store));
        let is_wrong =
            violation(view, step.replica, &self.key).is_some_and(|it| it.time_us == step.time_us);
        let fill = if is_complete { Fill::Settled } else { Fill::Plain };
        let value = Chip::new(fill, format!("= {}", step.value)).wrong_if(is_wrong);
        // An add drops the element's older dots, which could be mistaken for a remove.
        let is_add = step.action.starts_with("add ") && self.type_name() == Some(state::OR_SET);
        let dropped = self.dropped(at).map(|it| match it.text.rsplit_once(' ') {
            Some((_, dot)) if is_add => Part::text(format!("replaces {dot}")).small(),
            _ => Part::cell(it.clone()).small().struck_if(true),
        });
        let entries = step.entries.iter().map(|it| Part::cell(it.clone()).small());
        let entries = match is_add {
            true => Part::column().with(Part::flow().with_all(entries)).with_all(dropped.take(2)),
            false => Part::flow().with_all(dropped.take(2)).with_all(entries),
        };
        let card = Part::frame(&step.action).named(self.name(at)).small();
        card.marked_if(self.is_latest(at)).with(entries).with(value)
    }

    /// A replica with its clients, and the operation that it holds back.
    fn head(&self, id: NodeId) -> Part {
        let view = self.view;
        let clients = view.clients().filter(|&client| replica_of(view, client) == id);
        let clients = clients.map(|client| Part::node(client, Chip::outlined("")).small());
        let replica = Part::node(id, Chip::held("").colour(colour(id)));
        Part::flow().with(Part::across().with_all(clients)).with(replica)
    }

    fn lane(&self, id: NodeId) -> impl Iterator<Item = Part> {
        let own = move || self.shown().filter(move |&at| self.steps[at].replica == id);
        let place = |at: usize| self.steps[at].column.saturating_sub(self.first_column);
        let held = server(self.view, id).and_then(|server| server.held_back.first());
        let free = own().next_back().map_or_default(|at| place(at) + 1);
        (0..self.columns).map(move |column| match (own().find(|&at| place(at) == column), held) {
            (Some(at), _) => self.card(at),
            (None, Some(update))
                if column >= free && column == free.max(2).min(self.columns - 1) =>
            {
                let chip = Chip::pending(steps::without_key(&update.call.to_string()));
                let cell = Part::cell(chip.colour(colour(update.dot.replica))).title("held back");
                cell.named(format!("{}-held", server_name(id)))
            }
            _ => Part::column(),
        })
    }

    fn merges(&self) -> impl Iterator<Item = Connector> {
        self.shown().rev().filter_map(|at| {
            let from = self.steps[at].source.filter(|&from| self.is_shown(from))?;
            let chip = Chip::outlined("").colour(colour(self.steps[from].replica));
            Some(Connector::new(self.name(from), self.name(at), chip).bold_if(true))
        })
    }

    /// Explains a wrong value where it first appeared.
    fn fault(&self) -> Option<Note> {
        let found = self.view.servers().filter_map(|id| violation(self.view, id, &self.key));
        let found = found.min_by_key(|it| it.time_us)?;
        let own = || self.shown().filter(|&at| found.nodes.contains(&self.steps[at].replica));
        let at = own().find(|&at| self.steps[at].time_us >= found.time_us).or(own().next_back())?;
        let is_overdraft = found.check == Invariant::Overdraft.index();
        let title = if is_overdraft { "Overdrawn" } else { "Wrong value" };
        let expected = self.view.evidence(found).expected.as_ref();
        let text = expected.map_or_default(|value| format!("It should be {value}."));
        Some(Note::new(self.name(at), title, text).wrong_if(true))
    }

    /// Marks the client whose read no single copy could have answered.
    fn anomaly(&self) -> Option<Note> {
        let client = *violation_of(self.view, Invariant::Linearizable)?.nodes.first()?;
        Some(Note::new(client, "Not linearizable", "").wrong_if(true))
    }

    /// Explains a step, if it merges two states that had diverged.
    fn rule(&self, at: usize) -> Option<Note> {
        let (step, before) = (&self.steps[at], self.previous(at)?);
        let from = step.source.filter(|&from| self.steps[from].updates != step.updates)?;
        let gained = step.entries.iter().find(|it| !before.entries.contains(it));
        let (title, text) = match (self.type_name()?, gained) {
            (state::COUNTER, _) => ("Maximum of each entry", "The value is their sum.".to_string()),
            (state::OR_SET, Some(chip)) => {
                let (element, dot) = chip.text.rsplit_once(' ')?;
                let is_conflict = before.action.strip_prefix("remove ") == Some(element);
                (
                    if is_conflict { "The add wins" } else { "A new dot is kept" },
                    format!("{} had never seen {dot}.", server_name(step.replica)),
                )
            }
            (state::REGISTER, _) if step.entries.len() > self.steps[from].entries.len() => {
                ("Concurrent writes", "Both values are kept.".to_string())
            }
            _ => return None,
        };
        Some(Note::new(self.name(at), title, text))
    }
}

pub fn diagram(view: &View, past: &Past) -> Diagram {
    let key = latest_key(view).unwrap_or_else(|| "".into());
    let steps = steps::steps(view, past, &key);
    // Operations arrive one by one, so it takes more steps to see one overtake another.
    let columns = if view.config().ships_operations { 5 } else { 4 };
    let used = steps.iter().map(|it| it.column + 1).max().unwrap_or(0);
    let chart = Chart { view, key, steps, first_column: used.saturating_sub(columns), columns };
    let sequence = Part::sequence((0..columns).map(|_| Part::column()));
    let sequence = view.servers().fold(sequence, |it, id| it.lane(chart.head(id), chart.lane(id)));
    let heading =
        chart.type_name().map_or("Replicas".to_string(), |it| format!("{it} “{}”", chart.key));
    let mut merges =
        chart.shown().rev().filter(|&at| chart.is_latest(at) && chart.steps[at].action == "merge");
    let figure = Figure::new(
        "merges",
        Part::column().with(Part::heading(heading).optional()).with(sequence),
    )
    .arrows(chart.merges())
    .notes(chart.fault().or_else(|| merges.find_map(|at| chart.rule(at))))
    .notes(chart.anomaly())
    .quiet([Kind::Request, Kind::Reply].map(Kind::index))
    .linger(0);
    let diagram = Diagram::of(figure)
        .link(view.servers(), view.servers())
        .legend([Chip::settled("has every update"), Chip::held("colour: an update's origin")]);
    view.clients().fold(diagram, |it, id| it.link([id], [replica_of(view, id)]))
}
