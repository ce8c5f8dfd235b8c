//! The paper's Figure 1: one request on its way through pre-prepare, prepare and commit.

use super::super::declare::Invariant;
use super::history::Voters;
use super::lanes::{Hop, Stage, at, dot, head, heading, quorum, station, tally};
use super::round::{Progress, Round, Votes};
use super::{PHASES, View, brief};
use crate::kit::figure::{Connector, Figure, Note, Part};
use crate::kit::*;
use alloc::format;

/// Leaves room before a tally, so that the arrows from far lanes pass the tallies between.
fn after_gap(part: Part) -> Part {
    Part::flow().with(Part::column().as_wide_as("arrows").optional()).with(part)
}

impl Round<'_> {
    fn is_loyal(&self, id: NodeId) -> bool {
        !self.view.checker().traitors.contains(&id)
    }

    fn violates(&self, check: Invariant) -> bool {
        let mut violations = self.view.violations().iter();
        violations.any(|it| it.check == check.index() && it.index == self.sequence)
    }

    fn lane(&self, progress: &Progress) -> [Part; 4] {
        let (view, id, colour) = (self.view, progress.id, self.number);
        let reached = |is_reached: bool| is_reached.then_some(colour);
        let card = |votes: Votes, done, check| {
            let is_wrong = votes.is_complete && self.is_loyal(id) && self.violates(check);
            let chip = Chip::default().colour(colour).wrong_if(is_wrong);
            quorum(view, chip, votes.voters, votes.is_complete.then_some(done))
        };
        let request = match &progress.request {
            Some(text) => {
                let fill = if progress.has_accepted { Fill::Held } else { Fill::Pending };
                Part::cell(Chip::new(fill, text).colour(colour)).struck_if(progress.has_rejected)
            }
            None => Part::cell(Chip::plain("")),
        };
        let prepared = card(progress.prepares, ("prepared", Fill::Held), Invariant::OnePrepared);
        let committed =
            card(progress.commits, ("committed", Fill::Settled), Invariant::SameExecution);
        let sends = |hops: &[Hop]| reached(hops.iter().any(|hop| hop.from == id));
        [
            dot(view, "request", id, sends(&self.pre_prepares)),
            station(view, "accepted", id, request.as_wide_as("x = 1"), sends(&self.prepares)),
            after_gap(station(view, "prepared", id, prepared, sends(&self.commits))),
            after_gap(station(view, "committed", id, committed, sends(&self.replies))),
        ]
    }

    /// The replies that had arrived when the client decided, or that have so far.
    fn counted_replies(&self) -> impl Iterator<Item = &Hop> + Clone {
        let until_us = self.operation.and_then(|it| it.returned_us).unwrap_or(u64::MAX);
        self.replies.iter().filter(move |it| it.stage == Stage::Arrived && it.time_us <= until_us)
    }

    /// The answer that most replies give, and who has given it.
    fn best_answer(&self) -> Option<(&str, Voters)> {
        let givers = |one: &Hop| {
            Voters::of(self.counted_replies().filter(|it| it.text == one.text).map(|it| it.from))
        };
        let answers = self.counted_replies().map(|hop| (&*hop.text, givers(hop)));
        answers.max_by_key(|(_, givers)| givers.count())
    }

    fn result(&self) -> Part {
        let (answer, voters) = self.best_answer().unwrap_or_default();
        let (fill, title, fate) = match self.operation.filter(|it| it.returned_us.is_some()) {
            Some(operation) => (Fill::Settled, brief(&operation.answer), "accepted"),
            None if voters.count() == 0 => (Fill::Pending, "?".into(), "waits"),
            None => (Fill::Pending, answer.into(), "so far"),
        };
        let colour = if voters.count() == 0 { 0 } else { self.number };
        tally(self.view, Chip::new(fill, "").colour(colour), &title, voters).subtitle(fate)
    }

    fn arrows(&self) -> Vec<Connector> {
        let (view, colour) = (self.view, self.number);
        let of = |id: NodeId| &self.replicas[id.index()];
        let mut arrows = Vec::new();
        let primary = view.config().primary(self.number);
        let main = self.requests.iter().position(|hop| hop.to == primary).unwrap_or(0);
        for (place, hop) in self.requests.iter().enumerate() {
            let mut arrow = hop.arrow(view, ["start", "request"], colour, place == main);
            if place == main {
                arrow.label.text = self.operation.map(|it| brief(&it.request)).unwrap_or_default();
            }
            arrows.push(arrow);
        }
        let best = self.best_answer().unwrap_or_default().1;
        for (place, hop) in self.replies.iter().enumerate() {
            let mut arrow =
                hop.arrow(view, ["from-committed", "result"], colour, best.has(hop.from));
            if self.replies[..place].iter().all(|earlier| earlier.text != hop.text) {
                arrow.label.text.clone_from(&hop.text);
            }
            arrows.push(arrow.named(at(view, "reply", hop.from)));
        }
        arrows.extend(
            self.pre_prepares.iter().map(|hop| {
                hop.arrow(view, ["request", "accepted"], colour, of(hop.to).has_accepted)
            }),
        );
        arrows.extend(self.prepares.iter().map(|hop| {
            let counts = of(hop.to).prepares.voters.has(hop.from);
            hop.arrow(view, ["from-accepted", "prepared"], colour, counts)
        }));
        arrows.extend(self.commits.iter().map(|hop| {
            let counts = of(hop.to).commits.voters.has(hop.from);
            hop.arrow(view, ["from-prepared", "committed"], colour, counts)
        }));
        arrows
    }

    /// Two loyal replicas that have different requests, among those that have come so far.
    fn disagreement(&self, has_come: fn(&Progress) -> bool) -> Option<[(NodeId, &str); 2]> {
        let loyal = self.replicas.iter().filter(|it| self.is_loyal(it.id) && has_come(it));
        let mut requests = loyal.filter_map(|it| Some((it.id, it.request.as_deref()?)));
        let first = requests.next()?;
        Some([first, requests.rfind(|other| other.1 != first.1)?])
    }

    /// The one thing to point out in the three phases.
    fn note(&self) -> Option<Note> {
        let (view, sequence) = (self.view, self.sequence);
        let both = |[(a, one), (b, other)]: [(NodeId, &str); 2]| {
            format!("{} has {one}, but {} has {other}.", view.name(a), view.name(b))
        };
        if let Some(pair) = self.disagreement(|it| it.prepares.is_complete) {
            let title = format!("Two requests are prepared as #{sequence}");
            return Some(
                Note::new(at(view, "prepared", pair[1].0), title, both(pair)).wrong_if(true),
            );
        }
        if let Some(pair) = self.disagreement(|_| true) {
            let title = format!("The primary uses #{sequence} twice");
            return Some(Note::new(at(view, "accepted", pair[1].0), title, both(pair)));
        }
        if let Some(it) = self.replicas.iter().find(|it| it.has_rejected) {
            let text = "The client did not sign this request.";
            return Some(Note::new(at(view, "accepted", it.id), "Rejected", text));
        }
        let config = view.config();
        let overlap = (2 * config.quorum()).saturating_sub(self.replicas.len());
        self.replicas.iter().find(|it| it.prepares.is_complete)?;
        let title = format!("No other request can get #{sequence}");
        (overlap > view.checker().traitors.len() && self.result_note().is_none())
            .then(|| Note::new("prepare", title, ""))
    }

    fn result_note(&self) -> Option<Note> {
        let operation = self.operation.filter(|it| it.returned_us.is_some())?;
        let (count, faults) = (self.best_answer()?.1.count(), self.view.config().faults());
        let title = format!("{count} replies match, so one is loyal");
        (count == faults + 1 && faults > 0 && self.view.checker().traitors.len() <= faults)
            .then(|| Note::new(at(self.view, "result", operation.id.client), title, ""))
    }
}

pub fn figure(view: &View, past: &Past) -> Figure {
    let round = Round::new(view, past);
    let shaded = |heading: Part| heading.chip(Chip::outlined(""));
    let pre_prepare = match round.sequence {
        0 => heading("pre-prepare", &[]),
        sequence => {
            heading("pre-prepare", &[]).subtitle(format!("#{sequence} in view {}", round.number))
        }
    };
    let mut lanes = Part::sequence([
        Part::column(),
        Part::heading("request").named("request"),
        shaded(pre_prepare),
        shaded(heading("prepare", &round.prepares)),
        shaded(heading("commit", &round.commits)),
        Part::heading("reply").named("reply"),
    ]);
    let client = round.operation.map(|it| it.id.client).or(view.clients().next());
    if let Some(id) = client {
        let start = dot(view, "start", id, round.operation.map(|_| round.number));
        let blanks = [(); 4].map(|()| Part::column());
        let result = round.result().named(at(view, "result", id));
        lanes = lanes.lane(head(view, id), [start].into_iter().chain(blanks).chain([result]));
    }
    for progress in &round.replicas {
        let parts = [Part::column()].into_iter().chain(round.lane(progress));
        lanes = lanes.lane(head(view, progress.id), parts);
    }
    Figure::new(PHASES, lanes).arrows(round.arrows()).notes(round.note()).notes(round.result_note())
}
