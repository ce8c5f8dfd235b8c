//! The branches with the channels between them, and what the latest snapshot has recorded of both.

use super::super::declare::Invariant;
use super::super::message::{Body, Kind, Message};
use super::super::{Rule, Snapshot};
use super::history::{self, Recorded};
use super::{branch, fill, money, time_of_day};
use crate::kit::figure::{Connector, Figure, Note, Part, Side};
use crate::kit::*;
use alloc::format;

/// With more branches than this, the channels have no arrows.
const CHANNELS_MAX: u16 = 4;
/// With more branches than this, their recorded balances are summed up.
const ACCOUNTS_MAX: u16 = 6;
/// With more recorded channels than this, they are summed up.
const LISTED_MAX: usize = 4;

/// The latest snapshot.
struct Cut<'a> {
    view: &'a WorldView<'a, Snapshot>,
    number: u64,
    parts: Vec<Option<Recorded<'a>>>,
    /// The sender, the receiver and the amount of each transfer in flight that will be recorded.
    coming: Vec<(NodeId, NodeId, u64)>,
}

fn channel_name(from: NodeId, to: NodeId) -> String {
    format!("{}-to-{}", server_name(from), server_name(to))
}

impl<'a> Cut<'a> {
    fn new(view: &'a WorldView<'a, Snapshot>, past: &Past) -> Cut<'a> {
        let number = history::latest(past);
        let parts = view.servers().map(|id| history::recorded(view, past, id, number)).collect();
        let mut cut = Cut { view, number, parts, coming: Vec::new() };
        let bodies = || {
            view.flights().filter_map(|(flight, message)| match message {
                Message::Channel { number: sequence, body, .. } => {
                    Some(((flight.from, flight.to), *sequence, body))
                }
                _ => None,
            })
        };
        let records_channels = view.config().rules.is_on(Rule::RecordChannels);
        for ((from, to), sequence, body) in bodies().take(200).filter(|_| records_channels) {
            let Body::Transfer(amount) = *body else { continue };
            let is_behind = |(ends, at, body): (_, u64, &Body)| {
                ends == (from, to) && *body == Body::Marker(number) && at > sequence
            };
            if cut.is_open(from, to) && (cut.part(from).is_none() || bodies().any(is_behind)) {
                cut.coming.push((from, to, amount));
            }
        }
        cut
    }

    fn part(&self, id: NodeId) -> Option<&Recorded<'a>> {
        self.parts[id.index()].as_ref()
    }

    /// Whether the receiver is recording what arrives on a channel.
    fn is_open(&self, from: NodeId, to: NodeId) -> bool {
        self.part(to).and_then(|it| it.channels.get(from.index())).is_some_and(|it| it.open)
    }

    fn is_complete(&self) -> bool {
        self.parts.iter().all(|part| part.as_ref().is_some_and(|it| it.is_complete))
    }

    fn sum(&self, of: fn(&Recorded) -> u64) -> u64 {
        self.parts.iter().flatten().map(of).sum()
    }

    /// The sender and the receiver of the channel on which it violates a check.
    fn culprits(&self, check: Invariant) -> Option<(NodeId, NodeId)> {
        let mut violations = self.view.violations().iter();
        let it = violations.find(|it| (it.check, it.index) == (check.index(), self.number))?;
        Some((*it.nodes.first()?, *it.nodes.last()?))
    }

    fn node(&self, id: NodeId) -> Part {
        let (view, part) = (self.view, self.part(id));
        let branch = branch(view, id);
        let balance = branch.map(|it| money(it.balance)).unwrap_or_default();
        let node = match (part, branch.and_then(|it| it.appointment)) {
            (Some(part), _) => Part::node(id, Chip::held(balance).colour(self.number))
                .title(format!("recorded {}", money(part.balance))),
            (None, Some((_, wall_us))) => Part::node(id, Chip::outlined(balance))
                .title(format!("due {}", time_of_day(wall_us))),
            (None, None) => Part::node(id, Chip::outlined(balance)).title("not recorded"),
        };
        let node = match view.config().rules.is_on(Rule::Markers) || branch.is_none() {
            true => node,
            false => node.subtitle(time_of_day(view.clocks_us(id).1)),
        };
        let node = if id.0 == 0 { node.words(Side::Above) } else { node };
        if view.kernel().servers <= CHANNELS_MAX { node.large() } else { node }
    }

    fn channel(&self, from: NodeId, to: NodeId) -> Connector {
        let is_open = self.is_open(from, to);
        let line = Chip::outlined("").colour(if is_open { self.number } else { 0 });
        Connector::new(from, to, line)
            .named(channel_name(from, to))
            .bold_if(is_open)
            .carries(from, to)
    }

    fn accounts(&self) -> Vec<Part> {
        let settled = |amount| Chip::settled(money(amount)).colour(self.number);
        if self.view.kernel().servers > ACCOUNTS_MAX {
            let title = format!("{} of {}", self.parts.iter().flatten().count(), self.parts.len());
            return [Part::cell(settled(self.sum(|it| it.balance))).title(title)].into();
        }
        let unsent = self.culprits(Invariant::Consistent).map(|(_, to)| to);
        let account = |id| {
            let chip = self.part(id).map_or(Chip::pending("?"), |it| settled(it.balance));
            let cell = Part::cell(chip.wrong_if(unsent == Some(id))).title(server_name(id));
            cell.as_wide_as("$100").named(format!("account-{}", server_name(id)))
        };
        self.view.servers().map(account).collect()
    }

    /// The channels that hold money, or soon will.
    fn channels(&self) -> Vec<Part> {
        let cell = |from, to, chip: Chip| {
            let title = format!("{} → {}", server_name(from), server_name(to));
            Part::cell(chip.colour(self.number)).title(title)
        };
        let mut cells = Vec::new();
        for (to, part) in self.view.servers().filter_map(|id| Some((id, self.part(id)?))) {
            for (from, channel) in self.view.servers().zip(part.channels) {
                let amount: u64 = channel.transfers.iter().sum();
                let is_wrong = self.culprits(Invariant::State) == Some((from, to));
                if amount > 0 || is_wrong {
                    let fill = if channel.open { Fill::Held } else { Fill::Settled };
                    let chip = Chip::new(fill, money(amount)).wrong_if(is_wrong);
                    cells.push(
                        cell(from, to, chip).named(format!("recorded-{}", channel_name(from, to))),
                    );
                }
            }
        }
        cells.extend(self.coming.iter().map(|it| cell(it.0, it.1, Chip::pending(money(it.2)))));
        let is_forgotten = self.parts.iter().flatten().any(|it| it.channels.is_empty());
        if cells.is_empty() || cells.len() > LISTED_MAX || is_forgotten {
            let chip = Chip::new(fill(self.is_complete()), money(self.sum(|it| it.in_channels)));
            cells = [Part::cell(chip.colour(self.number)).title("in all")].into();
        }
        cells
    }

    /// What it adds up to so far, and what the bank has.
    fn total(&self) -> (Chip, u64) {
        let (view, found) = (self.view, self.sum(|it| it.balance + it.in_channels));
        let expected = view.servers().map(|id| view.config_of(id).money).sum();
        let text = format!("{} of {}", money(found), money(expected));
        let is_wrong = self.is_complete() && found != expected && !view.violations().is_empty();
        let chip = Chip::new(fill(self.is_complete()), text).colour(self.number);
        (chip.wrong_if(is_wrong), expected)
    }

    fn state(&self) -> Part {
        let row = |cells| Part::row().with_all(cells);
        let grid = Part::grid(2)
            .flush()
            .lane(Part::text("accounts"), [row(self.accounts()).named("accounts")])
            .lane(Part::text("channels"), [row(self.channels()).named("channels")])
            .lane(Part::heading("total"), [Part::cell(self.total().0).named("total")]);
        Part::frame("Recorded state").named("recorded").with(grid)
    }

    fn gauge(&self) -> Gauge {
        let chip = |amount, fill| Chip::new(fill, money(amount)).colour(self.number);
        let mut gauge = Gauge::new("Snapshot total", "it must equal the money in the bank");
        if self.view.kernel().servers > ACCOUNTS_MAX {
            let balances = self.sum(|it| it.balance);
            gauge = gauge.part(balances, chip(balances, Fill::Settled), "accounts");
        } else {
            for (id, it) in self.view.servers().filter_map(|id| Some((id, self.part(id)?))) {
                gauge = gauge.part(it.balance, chip(it.balance, Fill::Settled), server_name(id));
            }
        }
        let in_channels = self.sum(|it| it.in_channels);
        if in_channels > 0 {
            let fill = if self.is_complete() { Fill::Settled } else { Fill::Held };
            gauge = gauge.part(in_channels, chip(in_channels, fill), "channels");
        }
        let (summary, expected) = self.total();
        gauge.total(expected, summary)
    }

    fn note(&self) -> Option<Note> {
        let has_arrows = self.view.kernel().servers <= CHANNELS_MAX;
        if let Some((from, to)) = self.culprits(Invariant::Consistent) {
            let text =
                format!("{} has money that {} also recorded.", server_name(to), server_name(from));
            return Some(Note::new("recorded", "Counted twice", text).wrong_if(true));
        }
        if let Some((from, to)) = self.culprits(Invariant::State) {
            let text =
                format!("It is not what {} had sent to {}.", server_name(from), server_name(to));
            return Some(Note::new("recorded", "The channel state is wrong", text).wrong_if(true));
        }
        let &(from, to, amount) = self.coming.first().filter(|_| has_arrows)?;
        let title = format!("{} is ahead of the marker", money(amount));
        Some(Note::new(channel_name(from, to), title, "So it counts as in flight."))
    }
}

pub fn diagram(view: &WorldView<Snapshot>, past: &Past) -> Diagram {
    let cut = Cut::new(view, past);
    let ring = Part::ring().spaced_for("$10").with_all(view.servers().map(|id| cut.node(id)));
    let is_small = view.kernel().servers <= CHANNELS_MAX;
    let senders = view.servers().filter(|_| is_small);
    let pairs = senders.flat_map(|from| view.servers().map(move |to| (from, to)));
    let figure = Figure::new(super::CHANNELS, Part::flow().with(ring).with(cut.state()))
        .support(cut.gauge())
        .arrows(pairs.filter(|(from, to)| from != to).map(|(from, to)| cut.channel(from, to)))
        .notes(cut.note())
        .quiet(
            [Kind::Report].into_iter().chain((!is_small).then_some(Kind::Marker)).map(Kind::index),
        )
        .linger(0);
    Diagram::of(figure).link(view.servers(), view.servers()).legend([
        Chip::settled("recorded, or M: a marker"),
        Chip::held("has recorded; a bold channel is being recorded"),
        Chip::pending("not recorded yet"),
    ])
}
