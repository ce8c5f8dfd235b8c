//! The paper's Figure 1: one request on its way through pre-prepare, prepare and commit.

use super::super::declare::{Invariant, Rule};
use super::super::message::{Kind, Message};
use super::history::{self, Entry, Voters, entries, request_key};
use super::lanes::{Hop, Stage, add_due, at, dot, head, heading, hops, quorum, station, tally};
use super::{PHASES, View, brief, label, replica};
use crate::kit::figure::{Connector, Figure, Note, Part};
use crate::kit::*;
use alloc::format;
use happens_before_sim::world::Operation;

/// The request that is shown is among this many of the latest.
const OPERATIONS_MAX: usize = 40;

/// A replica's votes in one phase, and whether they are a quorum.
#[derive(Clone, Copy, Default)]
struct Votes {
    voters: Voters,
    is_complete: bool,
}

/// How far one replica has come.
struct Progress {
    id: NodeId,
    /// The request that it has accepted, or else the one that it has been sent.
    request: Option<String>,
    has_accepted: bool,
    has_rejected: bool,
    prepares: Votes,
    commits: Votes,
}

/// One sequence number in one view, with the messages of its five phases.
struct Round<'a> {
    view: &'a View<'a>,
    operation: Option<&'a Operation>,
    /// The view, which is also the colour.
    number: u64,
    /// It is 0 until the primary has given the request one.
    sequence: u64,
    replicas: Vec<Progress>,
    requests: Vec<Hop>,
    pre_prepares: Vec<Hop>,
    prepares: Vec<Hop>,
    commits: Vec<Hop>,
    replies: Vec<Hop>,
}

/// The oldest request that is still open, or else the one that was answered last.
fn operation<'a>(view: &'a View) -> Option<&'a Operation> {
    let latest = || view.operations().iter().rev().take(OPERATIONS_MAX);
    let open = latest().filter(|it| it.returned_us.is_none() && !it.given_up);
    open.filter(|it| view.has_started(it.id)).last().or(latest().max_by_key(|it| it.returned_us))
}

impl<'a> Round<'a> {
    fn new(view: &'a View, past: &Past) -> Round<'a> {
        let (operation, servers) = (operation(view), view.servers().collect::<Vec<_>>());
        let id = operation.map(|operation| operation.id);
        let proposals = entries(past, history::PROPOSED, history::SHARED);
        let proposal = proposals.iter().rfind(|it| Some(it.detail) == id.map(request_key));
        let active =
            servers.iter().filter_map(|&id| replica(view, id)).filter(|it| it.log.is_active);
        let current = active.map(|it| it.log.view).max().unwrap_or(1);
        let (number, sequence) = proposal.map_or((current, 0), |it| (it.view, it.number));

        let of_round =
            |kind| hops(view, past, kind, &servers, &|_, v, n| (v, n) == (number, sequence));
        let is_request = |client, number| id == Some(RequestId { client, number });
        let client: Vec<NodeId> = id.iter().map(|id| id.client).collect();
        let mut round = Round {
            view,
            operation,
            number,
            sequence,
            replicas: Vec::new(),
            requests: hops(view, past, Kind::Request, &servers, &|from, _, n| is_request(from, n)),
            pre_prepares: of_round(Kind::PrePrepare),
            prepares: of_round(Kind::Prepare),
            commits: of_round(Kind::Commit),
            replies: hops(view, past, Kind::Reply, &client, &|_, _, n| is_request(client[0], n)),
        };
        if let Some(proposal) = proposal {
            let primary = view.config().primary(number);
            add_due(&mut round.pre_prepares, view, Kind::PrePrepare, primary, &proposal.text);
        }
        round.add_claims();
        round.replicas = servers.iter().map(|&id| round.progress(past, id)).collect();
        round.add_due_votes();
        round
    }

    /// Adds what the traitors have said, but still waits for their disks.
    fn add_claims(&mut self) {
        let request = self.operation.map(|operation| operation.id);
        for (from, to, message) in &self.view.checker().claims {
            let hops = match message {
                Message::PrePrepare(it)
                    if (it.view, it.sequence) == (self.number, self.sequence) =>
                {
                    &mut self.pre_prepares
                }
                Message::Reply { id, .. } if Some(*id) == request => &mut self.replies,
                _ => continue,
            };
            let is_new = hops.iter().all(|hop| (hop.from, hop.to) != (*from, *to));
            if let Some(label) = label(message).filter(|_| is_new && self.view.is_running(*from)) {
                hops.push(Hop::due(self.view, Kind::of(message), (*from, *to), &label.text));
            }
        }
    }

    fn add_due_votes(&mut self) {
        let (view, config) = (self.view, self.view.config());
        for it in &self.replicas {
            if it.has_accepted && it.id != config.primary(self.number) {
                add_due(&mut self.prepares, view, Kind::Prepare, it.id, "");
            }
            if it.prepares.is_complete && config.rules.is_on(Rule::CommitPhase) {
                add_due(&mut self.commits, view, Kind::Commit, it.id, "");
            }
        }
    }

    fn progress(&self, past: &Past, id: NodeId) -> Progress {
        let is_own = |it: &Entry| (it.view, it.number) == (self.number, self.sequence);
        let find = |track| entries(past, track, id).into_iter().find(is_own);
        let votes = |track, kind| match find(track) {
            Some(entry) => Votes { voters: Voters(entry.detail), is_complete: true },
            None => {
                let replica = replica(self.view, id).filter(|it| it.log.view == self.number);
                let voters = replica.and_then(|it| history::voters(it, kind, self.sequence));
                Votes { voters: voters.unwrap_or_default(), is_complete: false }
            }
        };
        let accepted = find(history::ACCEPTED).map(|entry| entry.text);
        let sent = self.pre_prepares.iter().find(|hop| hop.to == id && hop.stage != Stage::Lost);
        Progress {
            id,
            has_accepted: accepted.is_some(),
            has_rejected: accepted.is_none() && sent.is_some() && find(history::REJECTED).is_some(),
            request: accepted.or(sent.map(|hop| hop.text.clone())),
            prepares: votes(history::PREPARED, Kind::Prepare),
            commits: votes(history::COMMITTED, Kind::Commit),
        }
    }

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
            station(view, "prepared", id, prepared, sends(&self.commits)),
            station(view, "committed", id, committed, sends(&self.replies)),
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
            None if voters.count() == 0 => (Fill::Pending, "?".into(), "no reply yet"),
            None => (Fill::Pending, answer.into(), "too few so far"),
        };
        let colour = if voters.count() == 0 { 0 } else { self.number };
        tally(self.view, Chip::new(fill, "").colour(colour), &title, voters).subtitle(fate)
    }

    fn arrows(&self) -> Vec<Connector> {
        let (view, colour) = (self.view, self.number);
        let of = |id: NodeId| &self.replicas[id.index()];
        let mut arrows = Vec::new();
        for (place, hop) in self.requests.iter().enumerate() {
            let mut arrow = hop.arrow(view, ["start", "request"], colour, place == 0);
            if place == 0 {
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
        if let Some(it) = self.replicas.iter().rfind(|it| it.has_rejected) {
            let text = "The client did not sign this request.";
            return Some(Note::new(at(view, "accepted", it.id), "Rejected", text));
        }
        let config = view.config();
        let overlap = (2 * config.quorum()).saturating_sub(self.replicas.len());
        self.replicas.iter().find(|it| it.prepares.is_complete)?;
        let title = format!("No other request can get #{sequence}");
        (overlap > view.checker().traitors.len()).then(|| Note::new("prepare", title, ""))
    }

    fn result_note(&self) -> Option<Note> {
        let operation = self.operation.filter(|it| it.returned_us.is_some())?;
        let (count, faults) = (self.best_answer()?.1.count(), self.view.config().faults());
        let title = format!("f + 1 = {count} match, so one is loyal");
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
