//! Records a run: plays it from the start, and writes each event with its changes to the picture.
//! Only the run's cursor changes.
//!
//! Two details of a live run are left out: the faded cells of log entries that a node has lost, and
//! all but the first of the times at which the adversary postpones one message.

use super::abridged::Abridged;
use super::change::initial_stage;
use super::diagram::{Json, diff};
use super::keywords::{FAMILIES, FATES, SAFETIES, STATUSES, fault_names, keyword_of};
use super::line::{Change, End, EventLine, FlightChange, Header, NodeChange, ViolationLine};
use super::measured::{REQUESTS, Series, Totals, is_total};
use super::{FORMAT, VERSION};
use crate::diagram::Diagram;
use crate::measure::Measure;
use crate::run::{Measurements, Run, is_routine};
use crate::view::{Flight, MessageView, NodeView, StageView};
use crate::world::{EventId, NO_NODE, NONE, TraceEvent, TraceEventKind};
use alloc::collections::BTreeMap;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use serde::Serialize;

/// One line of a recording. Serialise it as JSON.
#[derive(Serialize)]
#[serde(untagged)]
#[allow(clippy::large_enum_variant, reason = "only one line exists at a time")]
pub enum Line<'a> {
    /// The first line, which describes the protocol and the scenario.
    Header(Header<'a>),
    /// An event.
    Event(EventLine<'a>),
    /// The last line, which has the verdicts.
    End(End),
}

/// A violation that was found outside the simulator's checks, such as by a test's own assertion.
#[derive(Clone, Debug)]
pub struct ExternalViolation {
    /// The check's plain name.
    pub check: String,
    /// What is wrong.
    pub statement: String,
    /// When it happened, in virtual µs.
    pub time_us: u64,
}

/// How often a diagram with flows is written.
const TICK_US: u64 = 50_000;

/// The copies of a message in flight, each as its end time, planned arrival time and fate.
type Copies = Vec<(u64, u64, &'static str)>;

/// The picture as a reader of the lines so far has it.
struct Written {
    stage: StageView,
    diagram: Diagram,
    fields: Vec<Vec<(String, String)>>,
    flights: BTreeMap<u32, Copies>,
    totals: Totals,
}

/// Plays a run from its start to `until_us`, and passes each line of its recording to `out`.
///
/// The recording of a [long run](crate::run#long-runs) is abridged: it has the pictures, the
/// measurements and the notable events, but hardly any messages or timers.
pub fn record(
    run: &mut Run,
    until_us: u64,
    external: Option<ExternalViolation>,
    out: &mut dyn FnMut(&Line),
) {
    record_sampled(run, until_us, 1, external, out);
}

/// Like [`record`], but much faster for a large run. It has every event, but it writes the stage
/// only once in each interval of `sample_us`, and after each fault.
pub fn record_sampled(
    run: &mut Run,
    until_us: u64,
    sample_us: u64,
    external: Option<ExternalViolation>,
    out: &mut dyn FnMut(&Line),
) {
    // Whether a run is long shows only when it has been played.
    seek(run, until_us);
    let mut abridged = (run.first_event() > 0).then(|| Abridged::new(until_us));
    run.seek(0);
    let names = run.names().to_vec();
    let scenario = run.text().to_string();
    let title = run.parsed().title().to_string();
    out(&Line::Header(Header {
        format: FORMAT,
        version: VERSION,
        made_by: env!("CARGO_PKG_VERSION"),
        protocol: run.declaration(),
        scenario: &scenario,
        title: &title,
        seed: run.parsed().seed().to_string(),
        servers: run.parsed().nodes(),
        nodes: &names,
        median_flight: run.median_flight_us(),
        rack_note: run.stage().rack_note,
        abridged: abridged.is_some(),
    }));
    let mut written = Written {
        stage: initial_stage(&names),
        diagram: Diagram::default(),
        fields: alloc::vec![Vec::new(); names.len()],
        flights: BTreeMap::new(),
        totals: Totals::new(),
    };
    let (mut from, mut covered_events) = (0, 0);
    loop {
        if abridged.is_none() {
            finish_instant(run);
        }
        let to = run.event_count();
        let is_due = match &mut abridged {
            Some(abridged) => {
                let is_last = run.limit().is_some()
                    || run.next_time().is_none_or(|next_us| next_us > until_us);
                abridged.is_due(events_since(run, from), is_last)
            }
            None => {
                written.is_due(run, from, until_us)
                    && (sample_us <= 1 || ends_sample(run, from, until_us, sample_us))
            }
        };
        let mut change = Change::default();
        if is_due {
            let diagram = written.diagram_change(run);
            // An abridged recording lacks the sends that messages in flight refer to.
            change = Change {
                diagram,
                ..written.change(run, &names, covered_events, abridged.is_none())
            };
            covered_events = to;
        }
        for (id, event) in (from..to).zip(events_since(run, from)) {
            let has_change = is_due && id + 1 == to;
            if abridged.is_some() && is_routine(event.what) && !has_change {
                continue;
            }
            let mut line = event_line(run, id, &names);
            if has_change {
                line.now = core::mem::take(&mut change);
            }
            abridged.iter_mut().for_each(|abridged| abridged.renumber(&mut line));
            out(&Line::Event(line));
        }
        from = to;
        let more = run.next_time().is_some_and(|next_us| next_us <= until_us);
        if !more || !run.step() || run.time_us() > until_us {
            break;
        }
    }
    seek(run, until_us);
    let mut end = end_line(run, until_us, external);
    abridged.iter().for_each(|abridged| abridged.renumber_end(&mut end));
    out(&Line::End(end));
}

/// Seeks all the way, even in a run that yields to its host.
fn seek(run: &mut Run, time_us: u64) {
    run.seek(time_us);
    while run.has_yielded() {
        run.seek(time_us);
    }
}

/// After the last event of an instant, takes the instant's remaining steps. They make no events,
/// but they can change the picture, as when a message joins the inbox of a paused node.
fn finish_instant(run: &mut Run) {
    let now_us = run.time_us();
    let next_event = run.all_events().get(run.events().len());
    if next_event.is_none_or(|it| it.time_us > now_us) && run.next_time() == Some(now_us) {
        seek(run, now_us);
    }
}

/// The events from this ID to the cursor, as far as the run holds them.
fn events_since(run: &Run, from: EventId) -> &[TraceEvent] {
    &run.events()[from.saturating_sub(run.first_event()) as usize..]
}

/// Whether the step that made the events from `from` on is the last of its interval, or a fault.
fn ends_sample(run: &mut Run, from: EventId, until_us: u64, sample_us: u64) -> bool {
    use TraceEventKind::{Answer, GiveUp, Lost, Mark, Receive, Request, Send, Timer};
    let is_traffic = |event: &TraceEvent| {
        matches!(event.what, Send | Receive | Lost | Timer | Mark | Request | Answer | GiveUp)
    };
    let last_us = until_us.min(run.time_us().saturating_add(1).next_multiple_of(sample_us) - 1);
    !events_since(run, from).iter().all(is_traffic)
        || run.next_time().is_none_or(|next_us| next_us > last_us)
}

impl Written {
    /// Whether the stage is written after the step that made the events from `from` on. Under heavy
    /// traffic that happens only once in each tick, after a fault or a line, and at the end.
    fn is_due(&self, run: &mut Run, from: EventId, until_us: u64) -> bool {
        use TraceEventKind::{Durable, Lost, Mark, Receive, Send, Timer};
        let is_routine = |event: &TraceEvent| {
            matches!(event.what, Send | Receive | Lost | Timer | Durable | Mark)
        };
        let events = events_since(run, from);
        !events.is_empty() && self.stage.time_us / TICK_US != run.time_us() / TICK_US
            || self.diagram.shows_messages()
            || !events.iter().all(is_routine)
            || run.next_time().is_none_or(|next_us| next_us > until_us)
    }

    /// What has changed on the stage since it was last written, which was before event `from`.
    fn change<'a>(
        &mut self,
        run: &Run,
        names: &'a [String],
        from: EventId,
        has_flights: bool,
    ) -> Change<'a> {
        let had_event = |index: usize| {
            let events = events_since(run, from);
            from < run.first_event() || events.iter().any(|event| event.node.index() == index)
        };
        // Without an event a log stays as it is, but more of it is shown at a violation.
        let is_near_violation =
            run.violations().first().is_some_and(|it| it.time_us >= self.stage.time_us);
        let has_new_log = |index: usize| from == 0 || is_near_violation || had_event(index);
        let mut now = run.stage_with_logs(&self.diagram, &|id| has_new_log(id.index()));
        let mut change = Change::default();
        for (index, (was, is)) in self.stage.nodes.iter_mut().zip(&mut now.nodes).enumerate() {
            let mut node = node_change(was, is, &names[index]);
            if has_new_log(index) {
                add_log_change(was, is, &mut node);
            } else {
                (is.first, is.cells) = (was.first, core::mem::take(&mut was.cells));
            }
            if had_event(index) {
                let fields = run.inspect(&names[index]).unwrap_or_default();
                // Clocks advance between events, so a recorded reading would be stale.
                let fields: Vec<_> =
                    fields.into_iter().filter(|(name, _)| !name.ends_with("clock")).collect();
                if fields != self.fields[index] {
                    node.fields = Some(fields.clone());
                    self.fields[index] = fields;
                }
            }
            if node != (NodeChange { node: &names[index], ..NodeChange::default() }) {
                change.nodes.push(node);
            }
        }
        change.committed = (self.stage.committed != now.committed).then_some(now.committed);
        change.groups = (self.stage.groups != now.groups).then(|| now.groups.clone());
        change.cuts = (self.stage.cuts != now.cuts).then(|| now.cuts.clone());
        change.clogs = (self.stage.clogs != now.clogs).then(|| now.clogs.clone());
        change.laws = (self.stage.laws != now.laws).then(|| {
            now.laws.iter().map(|link| (link.from, link.to, link.words.clone())).collect()
        });
        if has_flights {
            change.flights = self.flight_changes(run.all_events(), &now);
        }
        change.totals = self.total_changes(run);
        self.stage = now;
        change
    }

    /// The totals that have changed since they were last written.
    fn total_changes(&mut self, run: &Run) -> Totals {
        let Some(meter) = run.world().members.meter() else { return Totals::new() };
        let measures = Measure::ALL.iter().filter(|it| is_total(**it));
        let values = measures.filter_map(|it| Some((it.word(), meter.read(*it, run.time_us())?)));
        let totals = values.chain([(REQUESTS, meter.total(Measure::Load))]);
        totals.filter(|&(name, value)| self.totals.insert(name, value) != Some(value)).collect()
    }

    /// What has changed in the diagram since it was last written.
    fn diagram_change(&mut self, run: &Run) -> Option<Json> {
        let before = core::mem::replace(&mut self.diagram, run.diagram_without_highlights());
        (self.diagram != before).then(|| diff(&before, &self.diagram))
    }

    /// The messages whose copies in flight have changed. A copy that simply reached its end time is
    /// no change, because a reader removes it by itself.
    fn flight_changes(&mut self, trace: &[TraceEvent], stage: &StageView) -> Vec<FlightChange> {
        let mut now: BTreeMap<u32, Copies> = BTreeMap::new();
        let sent = |message: &&MessageView| trace[message.id as usize].what == TraceEventKind::Send;
        for message in stage.messages.iter().filter(sent) {
            let copy = (message.until_us, message.planned_us, keyword_of(&FATES, message.flight));
            now.entry(message.id).or_default().push(copy);
        }
        let stays = [Flight::Held, Flight::Waits].map(|fate| keyword_of(&FATES, fate));
        for copies in self.flights.values_mut() {
            copies.retain(|&(until_us, _, fate)| until_us > stage.time_us || stays.contains(&fate));
        }
        self.flights.retain(|_, copies| !copies.is_empty());
        let mut changes = Vec::new();
        for (&id, copies) in &now {
            if self.flights.get(&id) != Some(copies) {
                changes.push(FlightChange { id, copies: copies.clone() });
            }
        }
        for &id in self.flights.keys().filter(|id| !now.contains_key(id)) {
            changes.push(FlightChange { id, copies: Vec::new() });
        }
        self.flights = now;
        changes
    }
}

fn node_change<'a>(was: &NodeView, is: &NodeView, name: &'a str) -> NodeChange<'a> {
    let mut change = NodeChange { node: name, ..NodeChange::default() };
    if was.status != is.status {
        change.status = Some(keyword_of(&STATUSES, is.status));
    }
    if was.ails != is.ails {
        change.ails = Some(is.ails.iter().map(|it| (it.fault, it.words.clone())).collect());
    }
    if was.family != is.family {
        change.family = Some(keyword_of(&FAMILIES, is.family));
    }
    if was.role != is.role {
        change.role = Some(is.role.clone());
    }
    if (was.epoch, &was.epoch_label) != (is.epoch, &is.epoch_label) {
        change.epoch = Some((is.epoch, is.epoch_label.clone()));
    }
    if was.timer != is.timer {
        change.timer =
            Some(is.timer.map_or_default(|timer| alloc::vec![timer.since_us, timer.due_us]));
    }
    if was.votes != is.votes {
        let numbers = |votes: crate::view::Votes| alloc::vec![votes.have, votes.need, votes.of];
        change.votes = Some(is.votes.map_or_default(numbers));
    }
    if was.state != is.state {
        change.state = Some(is.state.clone());
    }
    if was.waiting_since_us != is.waiting_since_us {
        change.waiting = Some(is.waiting_since_us.into_iter().collect());
    }
    if was.answer != is.answer {
        change.answer = Some(is.answer.clone());
    }
    change
}

fn add_log_change(was: &NodeView, is: &NodeView, change: &mut NodeChange) {
    // Cells are compared by log index, because the view of a long log follows its end.
    let discarded = is.first.checked_sub(was.first).map(|discarded| discarded as usize);
    let remaining = discarded.and_then(|discarded| was.cells.get(discarded..)).unwrap_or(&[]);
    if was.first != is.first {
        change.first = Some(is.first);
    }
    if remaining != is.cells {
        let same = remaining.iter().zip(&is.cells).take_while(|(was, is)| was == is).count();
        let cells = is.cells[same..].iter();
        change.keep = Some(same);
        change.cells = Some(
            cells
                .map(|c| (c.epoch, keyword_of(&SAFETIES, c.safety), c.label.clone()))
                .collect::<Vec<_>>(),
        );
    }
}

fn event_line<'a>(run: &Run, id: EventId, names: &'a [String]) -> EventLine<'a> {
    let event = &run.event(id).expect("the cursor has passed it");
    let declaration = run.declaration();
    let sub = usize::from(event.sub);
    let operations = run.world().members.history();
    let mut line = EventLine {
        id,
        t: event.time_us,
        kind: event.what.word(),
        node: names.get(event.node.index()).map(String::as_str),
        peer: names.get(event.peer.index()).map(String::as_str),
        cause: (event.cause != NONE).then_some(event.cause),
        name: None,
        epoch: None,
        number: None,
        count: None,
        status: None,
        operation: None,
        text: run.world().members.text_of(id).map(String::from),
        planned: None,
        detail: None,
        now: Change::default(),
    };
    debug_assert!(line.node.is_some() || event.node == NO_NODE);
    match event.what {
        TraceEventKind::Send | TraceEventKind::Receive => {
            line.name = declaration.messages.get(sub).map(|kind| kind.name);
            (line.epoch, line.number) = (Some(event.a), Some(event.b));
            line.count = Some(event.c);
        }
        TraceEventKind::Lost => {
            (line.epoch, line.planned) = (Some(event.a), Some(event.b));
            line.detail = Some(u32::from(event.sub));
        }
        TraceEventKind::Mark => {
            line.name = declaration.events.get(sub).map(|kind| kind.name);
            (line.epoch, line.number) = (Some(event.a), Some(event.b));
        }
        TraceEventKind::Face => {
            line.name = declaration.states.get(sub).map(|state| state.name);
            line.epoch = Some(event.a);
            let status = STATUSES.iter().find(|(status, _)| *status as u32 == event.b);
            line.status = status.map(|(_, keyword)| *keyword);
        }
        TraceEventKind::Request | TraceEventKind::Answer | TraceEventKind::GiveUp => {
            line.operation = Some(event.a);
            let operation = operations.get(event.a as usize);
            line.text = operation.map(|operation| match event.what {
                TraceEventKind::Answer => operation.answer.clone(),
                _ => operation.request.clone(),
            });
        }
        TraceEventKind::Violated => {
            line.name = declaration.checks.get(sub).map(|check| check.plain)
        }
        TraceEventKind::Law
        | TraceEventKind::Disk
        | TraceEventKind::Step
        | TraceEventKind::Slew
        | TraceEventKind::Cut => {
            line.name = fault_names(event.what).get(sub).copied();
            line.detail = Some(event.a);
            line.number = Some(event.b).filter(|b| *b > 0);
            line.count = Some(event.c).filter(|c| *c > 0);
        }
        _ => line.detail = Some(event.a),
    }
    line
}

fn end_line(run: &Run, until_us: u64, external: Option<ExternalViolation>) -> End {
    let checks = run.declaration().checks;
    let checked = |violation: &crate::check::Violation| {
        let cause = run.explain(violation);
        ViolationLine {
            check: checks[usize::from(violation.check)].plain.to_string(),
            t: violation.time_us,
            event: violation.event,
            statement: violation.statement.clone(),
            nodes: violation.nodes.iter().map(|node| node.0).collect(),
            cells: violation.cells.iter().map(|&(node, index)| (node.0, index)).collect(),
            arrows: cause.arrows,
            cause: cause.sentence,
            cause_t: cause.time_us,
        }
    };
    let reported = |external: ExternalViolation| ViolationLine {
        check: external.check,
        t: external.time_us,
        event: run.event_count().saturating_sub(1),
        statement: external.statement,
        nodes: Vec::new(),
        cells: Vec::new(),
        arrows: Vec::new(),
        cause: String::new(),
        cause_t: None,
    };
    let (captions, captions_total) = (run.story(), run.beats().1);
    End {
        end: until_us,
        digest: run.digest(),
        violations: run.violations().iter().map(checked).chain(external.map(reported)).collect(),
        verdicts: run.verdicts().into_iter().map(Into::into).collect(),
        captions,
        captions_total,
        points: run.caption_points(),
        flags: run.flags(),
        lines: run.lines(),
        series: Measurements::of(run).map_or_else(Series::new, |it| it.series),
    }
}
