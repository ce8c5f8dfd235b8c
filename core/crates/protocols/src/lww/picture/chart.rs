//! The figure `writes`: the arrivals in columns by real time, and a note on the latest conflict.

use super::super::Kind;
use super::super::declare::Invariant;
use super::arrivals::{Arrival, Cause, arrivals};
use super::{View, colour, home, replica, vector_text};
use crate::kit::figure::{Connector, Figure, Note, Part};
use crate::kit::*;
use alloc::format;

const COLUMNS: usize = 5;

/// An arrival that is drawn.
struct Entry {
    arrival: Arrival,
    column: usize,
    is_stored: bool,
}

impl Entry {
    /// `n1.2-at-n3` is n3's copy of n1's second write.
    fn name(&self) -> String {
        let Arrival { replica, id, time_us, cause, .. } = &self.arrival;
        match cause {
            Cause::Read => format!("read-{time_us}-at-{}", server_name(*replica)),
            _ => format!("{id}-at-{}", server_name(*replica)),
        }
    }

    fn is_discarded(&self) -> bool {
        !self.is_stored && self.arrival.cause != Cause::Read
    }
}

pub(super) struct Chart<'a> {
    view: &'a View<'a>,
    key: Text,
    entries: Vec<Entry>,
    /// When the first arrival of each column happened.
    times_us: Vec<u64>,
}

impl<'a> Chart<'a> {
    /// Requests share a column if they are simultaneous, and copies if no request comes between them.
    pub(super) fn new(view: &'a View<'a>, past: &Past, key: Text) -> Chart<'a> {
        let all = arrivals(view, past, &key);
        let (mut entries, mut times_us) = (Vec::<Entry>::new(), Vec::new());
        for arrival in &all {
            let mut current = entries.iter().rev().take_while(|it| it.column + 1 == times_us.len());
            let fits = |Entry { arrival: other, .. }: &Entry| match arrival.cause.is_copy() {
                true => {
                    other.cause.is_copy()
                        && (other.replica, &other.id) != (arrival.from, &arrival.id)
                }
                false => !other.cause.is_copy() && other.time_us == arrival.time_us,
            };
            if entries.is_empty() || !current.all(fits) {
                times_us.push(arrival.time_us);
            }
            let is_stored = arrival.is_stored(view, past, &key, &all);
            entries.push(Entry { arrival: arrival.clone(), column: times_us.len() - 1, is_stored });
        }
        // Older values that are still stored move to the first column.
        let hidden = times_us.len().saturating_sub(COLUMNS);
        entries.retain(|it| it.column >= hidden || it.is_stored);
        entries.iter_mut().for_each(|it| it.column = it.column.saturating_sub(hidden));
        Chart { view, key, entries, times_us: times_us.split_off(hidden) }
    }

    fn heading(&self, column: usize) -> Part {
        let Some(&time_us) = self.times_us.get(column) else { return Part::text("") };
        let mut own = self.entries.iter().filter(|it| it.column == column);
        let words = match own.all(|it| it.arrival.time_us == time_us) {
            true => format!("at {}", duration_text(time_us)),
            false if column == 0 => "earlier".to_string(),
            false => "later".to_string(),
        };
        Part::column().with(Part::text(words).optional())
    }

    /// The violation that happened when this arrived.
    fn violation(&self, entry: &Entry) -> Option<Invariant> {
        let Arrival { replica, time_us, cause, .. } = entry.arrival;
        let mut own = self.view.violations().iter().filter(|_| cause != Cause::Read);
        Invariant::at(own.find(|it| it.time_us == time_us && it.nodes.contains(&replica))?.check)
    }

    fn cell(&self, entry: &Entry) -> Part {
        let Arrival { cause, from, value, version, .. } = &entry.arrival;
        let fill = if entry.is_stored { Fill::Settled } else { Fill::Outlined };
        let chip = Chip::new(fill, &value.text).colour(value.colour);
        let cell = Part::cell(chip.wrong_if(self.violation(entry).is_some())).named(entry.name());
        let cell = match cause {
            Cause::Read => return cell.title(format!("{} reads", self.view.name(*from))),
            Cause::Write | Cause::DroppedWrite => {
                cell.title(format!("{} writes", self.view.name(*from)))
            }
            Cause::Copy | Cause::DroppedCopy => cell,
        };
        let version = match self.view.config().kind {
            Kind::Wall | Kind::Lamport => format!("t={version}"),
            Kind::Hlc | Kind::Vector => version.clone(),
        };
        cell.subtitle(version).struck_if(entry.is_discarded())
    }

    /// A replica with its clock or version vector, and its clients.
    fn head(&self, id: NodeId) -> Part {
        let view = self.view;
        let words = replica(view, id).map(|replica| match view.config().kind {
            // The renderer adds a wall clock's error.
            Kind::Wall | Kind::Hlc => String::new(),
            Kind::Lamport => format!("t={}", replica.clock.wall()),
            Kind::Vector => {
                let known = replica.registers.get(&self.key).map(|it| it.context());
                vector_text(view, |id| known.as_ref().map_or_default(|known| known.get(&id)))
            }
        });
        let client = |id| Part::node(id, Chip::held("").colour(colour(view, id))).small();
        let clients = view.clients().filter(|&client| home(view, client) == Some(id)).map(client);
        let replica = Part::node(id, Chip::outlined(words.unwrap_or_default()));
        Part::flow().with(Part::across().with_all(clients)).with(replica)
    }

    fn at(&self, id: NodeId) -> impl DoubleEndedIterator<Item = &Entry> {
        self.entries.iter().filter(move |it| it.arrival.replica == id)
    }

    fn slot(&self, id: NodeId, column: usize) -> Part {
        let cells: Vec<Part> =
            self.at(id).filter(|it| it.column == column).map(|it| self.cell(it)).collect();
        match <[Part; 1]>::try_from(cells) {
            Ok([cell]) => cell,
            Err(cells) => Part::flow().with_all(cells),
        }
    }

    /// An arrow from the source of a copy to the replica that received it.
    fn replication(&self, copy: &Entry) -> Option<Connector> {
        let Arrival { cause, from, id, value, .. } = &copy.arrival;
        let source = self.at(*from).find(|it| it.arrival.id == *id && it.column < copy.column)?;
        let chip = Chip::outlined("").colour(value.colour);
        cause.is_copy().then(|| Connector::new(source.name(), copy.name(), chip))
    }

    /// Explains why a discarded write lost to the one that is stored.
    fn loss(&self, loser: &Entry) -> Option<Note> {
        let winner = self.at(loser.arrival.replica).rfind(|it| it.is_stored)?;
        let (lost, won) = (&loser.arrival, &winner.arrival);
        let violation = self.violation(loser).or(self.violation(winner));
        let fate = if lost.cause.is_dropped() { "dropped" } else { "replaced" };
        let (title, text) = match (self.view.config().kind, violation) {
            (_, Some(Invariant::Convergence)) => {
                ("The replicas disagree".into(), "They have seen the same writes.")
            }
            (_, Some(Invariant::NoLostUpdate)) => {
                ("Lost update".into(), "The writer had not seen it.")
            }
            (Kind::Vector, _) => ("Replaced".into(), "A later write had seen it."),
            _ if lost.version == won.version => (format!("A tie: {fate}"), ""),
            (_, Some(_)) => {
                (format!("{} < {}: {fate}", lost.version, won.version), "The later write is lost.")
            }
            (_, None) => (format!("{} < {}: {fate}", lost.version, won.version), ""),
        };
        Some(Note::new(loser.name(), title, text).wrong_if(violation.is_some()))
    }

    fn note(&self) -> Option<Note> {
        let losers = self.entries.iter().filter(|it| it.is_discarded());
        let losses = losers.filter_map(|it| Some((self.loss(it)?, it.arrival.cause.is_dropped())));
        let loss =
            losses.max_by_key(|(note, is_dropped)| (note.is_wrong, *is_dropped)).map(|it| it.0);
        let has_sibling =
            |entry: &&Entry| self.at(entry.arrival.replica).filter(|it| it.is_stored).count() > 1;
        let sibling = self.entries.iter().filter(|it| it.is_stored).rfind(has_sibling);
        let siblings = sibling.map(|it| Note::new(it.name(), "Concurrent", "Kept as siblings."));
        siblings.into_iter().chain(loss).max_by_key(|note| note.is_wrong)
    }

    pub(super) fn figure(&self) -> Figure {
        let sequence = Part::sequence((0..COLUMNS).map(|column| self.heading(column)));
        let sequence = self.view.servers().fold(sequence, |sequence, id| {
            sequence.lane(self.head(id), (0..COLUMNS).map(|column| self.slot(id, column)))
        });
        let arrows = self.entries.iter().rev().filter_map(|it| self.replication(it));
        Figure::new("writes", sequence).arrows(arrows).notes(self.note())
    }
}
