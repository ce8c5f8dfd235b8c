//! Plays back a recording. It answers the same queries as `Engine`, but from a file. Nothing is
//! simulated, and the page itself refuses actions that would change the run.

use super::{diagnostics, micros, pack_lanes};
use crate::objects::{CheckView, object};
use crate::sequence::Transcript;
use crate::shown::{Instant, Room, Shown};
use crate::tools::place_node;
use happens_before::declare::Declaration;
use happens_before::language::Diagnostic;
use happens_before::picture::{Outlook, Shape, Size, spacetime};
use happens_before::recorded::{Recorded, Value, Violated};
use happens_before::run::{ActionView, Beat, Stop};
use happens_before::stamps::StampKind;
use happens_before::view::{MovedNode, StageView};
use js_sys::{Array, Float64Array, JSON, Reflect, Uint32Array};
use serde::Serialize;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

/// A JSON value parsed by the browser.
struct Json(JsValue);

impl Value for Json {
    fn field(&self, name: &str) -> Option<Self> {
        let field = Reflect::get(&self.0, &JsValue::from_str(name)).ok()?;
        (!field.is_undefined() && !field.is_null()).then_some(Json(field))
    }
    fn items(&self) -> Option<Vec<Self>> {
        let list = self.0.dyn_ref::<Array>()?;
        Some(list.iter().map(Json).collect())
    }
    fn number(&self) -> Option<f64> {
        self.0.as_f64()
    }
    fn text(&self) -> Option<String> {
        self.0.as_string()
    }
    fn truth(&self) -> Option<bool> {
        self.0.as_bool()
    }
}

fn parse(line: &str) -> Result<Json, String> {
    JSON::parse(line).map(Json).map_err(|_| "This is not JSON.".to_string())
}

fn complaint(line: u32, message: String) -> JsValue {
    let hint = String::new();
    diagnostics(&vec![Diagnostic { line, column: 1, length: 1, message, hint }])
}

#[derive(Serialize)]
struct Description<'a> {
    title: &'a str,
    protocol: &'static Declaration,
    subtitle: String,
    seed: &'a str,
    nodes: &'a [String],
    display_names: Vec<String>,
    has_bodies: bool,
    servers: u16,
    median_flight: f64,
    shows_flows: bool,
    has_live_parameters: bool,
    bugs: &'a [String],
}

#[derive(Serialize)]
struct Beats {
    total: usize,
    position: usize,
    spoken: Vec<Beat>,
}

#[derive(Serialize)]
struct Node<'a> {
    name: &'a str,
    fields: &'a [(String, String)],
}

#[derive(Serialize)]
struct ViolationView<'a> {
    time: f64,
    event: u32,
    check: &'a str,
    statement: &'a str,
    cause: &'a str,
    cause_time: Option<f64>,
    expected: bool,
}

fn action(label: &str, writes: &str, key: &str) -> ActionView {
    ActionView {
        label: label.to_string(),
        action: writes.to_string(),
        key: key.to_string(),
        resolved: String::new(),
    }
}

/// A recorded run being watched.
#[wasm_bindgen]
pub struct Recording {
    recorded: Recorded,
    /// The nodes that the user has dragged to another position.
    moved: Vec<MovedNode>,
    shown: Shown,
    outlook: Outlook,
}

#[wasm_bindgen]
impl Recording {
    /// Opens a recording, at time 0.
    ///
    /// # Errors
    /// What is wrong with the file, as a list of one diagnostic.
    #[wasm_bindgen(constructor)]
    pub fn new(file: &str) -> Result<Recording, JsValue> {
        let mut recorded = Recorded::read(file.lines().map(parse))
            .map_err(|wrong| complaint(wrong.line, wrong.message))?;
        Ok(Recording {
            outlook: recorded.outlook(),
            recorded,
            shown: Shown::default(),
            moved: Vec::new(),
        })
    }

    /// The source of the recorded scenario.
    #[must_use]
    pub fn text(&self) -> String {
        self.recorded.text().into()
    }

    /// The cursor's time, in virtual µs.
    #[must_use]
    pub fn time(&self) -> f64 {
        self.recorded.time_us() as f64
    }

    /// How far the run is known, which for a recording is its end.
    #[must_use]
    pub fn head(&self) -> f64 {
        self.recorded.end_us() as f64
    }

    /// The time at which the recording ends.
    #[must_use]
    pub fn end(&self) -> Option<f64> {
        Some(self.recorded.end_us() as f64)
    }

    /// The same.
    #[must_use]
    pub fn length(&self) -> f64 {
        self.recorded.end_us() as f64
    }

    /// Whether the cursor is at the end.
    #[must_use]
    pub fn ended(&self) -> bool {
        self.recorded.time_us() >= self.recorded.end_us()
    }

    /// The number of events up to the cursor.
    #[must_use]
    pub fn events(&self) -> f64 {
        self.recorded.events() as f64
    }

    /// The digest of the whole run.
    #[must_use]
    pub fn digest(&self) -> String {
        self.recorded.digest().into()
    }

    /// When the picture next changes without an event; Infinity for never.
    #[must_use]
    pub fn fades(&self) -> f64 {
        self.shown.next_change(self.recorded.time_us(), None)
    }

    /// When the next event is due; Infinity for never.
    #[must_use]
    pub fn next_time(&self) -> f64 {
        self.recorded.next_time().map_or(f64::INFINITY, |time_us| time_us as f64)
    }

    /// Plays to `until`. Returns 0 on arrival, 1 at a violation, or 2 at the end.
    #[must_use]
    pub fn advance(&mut self, until: f64) -> u8 {
        match self.recorded.advance(micros(until)) {
            Stop::Violated => 1,
            Stop::Ended => 2,
            Stop::Reached | Stop::Budget => 0,
        }
    }

    /// Moves the cursor to this time, forwards or backwards.
    pub fn seek(&mut self, time: f64) {
        self.recorded.seek(micros(time));
    }

    /// Steps forward by one event.
    #[must_use]
    pub fn step(&mut self) -> bool {
        self.recorded.step()
    }

    /// Steps back by one event.
    #[must_use]
    pub fn step_back(&mut self) -> bool {
        self.recorded.step_back()
    }

    /// Steps forward to the next visible change.
    #[must_use]
    pub fn step_change(&mut self) -> bool {
        self.recorded.step_change()
    }

    /// The time, at most `limit`, until which only heartbeats and timers occur.
    #[must_use]
    pub fn quiet_until(&self, limit: f64) -> f64 {
        self.recorded.quiet_until(micros(limit)) as f64
    }

    /// Time of the next (1) or previous (-1) fault or caption; NaN for none.
    #[must_use]
    pub fn seek_flag(&self, direction: i32) -> f64 {
        self.recorded.seek_flag(direction > 0).map_or(f64::NAN, |time_us| time_us as f64)
    }

    /// The run's title, protocol, seed, nodes and other general facts.
    #[must_use]
    pub fn describe(&self) -> JsValue {
        let Recording { recorded, .. } = self;
        let protocol = recorded.declaration();
        let servers = recorded.servers();
        let plural = if servers == 1 { "" } else { "s" };
        let made_of = format!("{} · {servers} node{plural}", protocol.title);
        object(&Description {
            title: recorded.title(),
            protocol,
            subtitle: match recorded.seed() {
                "" => format!("{made_of} · recorded"),
                seed => format!("{made_of} · seed {seed} · recorded"),
            },
            seed: recorded.seed(),
            nodes: recorded.names(),
            display_names: recorded.display_names(),
            has_bodies: recorded.has_bodies(),
            servers,
            median_flight: recorded.median_flight_us() as f64,
            shows_flows: recorded.diagram().is_some_and(|it| !it.shows_messages()),
            has_live_parameters: false,
            bugs: &[],
        })
    }

    /// The protocol's declaration, as far as the recording has it.
    #[must_use]
    pub fn declaration(&self) -> JsValue {
        object(self.recorded.declaration())
    }

    /// The status of each line of the scenario.
    #[must_use]
    pub fn lines(&self) -> JsValue {
        object(&self.recorded.lines())
    }

    /// Checks and expectations.
    #[must_use]
    pub fn checks(&self) -> JsValue {
        let verdicts = self.recorded.verdicts().into_iter();
        object(&verdicts.map(CheckView::of).collect::<Vec<_>>())
    }

    /// Captions.
    #[must_use]
    pub fn beats(&self) -> JsValue {
        let (spoken, total) = self.recorded.captions();
        object(&Beats { total, position: spoken.len(), spoken })
    }

    /// The actions to offer in the action bar. None of them changes the run.
    #[must_use]
    pub fn actions(&self) -> JsValue {
        let now_us = self.recorded.time_us();
        let found = self.recorded.violation().filter(|violated| violated.time_us == now_us);
        let mut bar = Vec::new();
        if let Some(violated) = found {
            bar.push(action("Why?", "!why", "Y"));
            if violated.cause_us.is_some() {
                bar.push(action("Go to the first cause", "!first-cause", "G"));
            }
            if now_us < self.recorded.end_us() {
                bar.push(action("Play on anyway", "!play-on", ""));
            }
        }
        object(&bar)
    }

    /// Client operations, the last 200.
    #[must_use]
    pub fn operations(&self) -> JsValue {
        let all = self.recorded.operations();
        object(&all[all.len().saturating_sub(200)..])
    }

    /// The measurements at the cursor, if there are any. Without `with_series` they have no samples.
    #[must_use]
    pub fn measurements(&self, with_series: bool) -> JsValue {
        let Recording { recorded, .. } = self;
        object(&if with_series { recorded.measurements() } else { recorded.latest_measurements() })
    }

    /// Whether it leaves out most messages and timers.
    #[must_use]
    pub fn is_abridged(&self) -> bool {
        self.recorded.is_abridged()
    }

    /// The fields of a node's recorded state at the cursor.
    #[must_use]
    pub fn inspect(&self, node: &str) -> JsValue {
        match self.recorded.inspect(node) {
            Some(fields) => object(&Node { name: node, fields }),
            None => JsValue::UNDEFINED,
        }
    }

    /// How the step that begins with an event changed its node.
    #[must_use]
    pub fn state_change(&self, event: u32) -> JsValue {
        self.recorded.state_change(event).map_or(JsValue::UNDEFINED, |change| object(&change))
    }

    /// At most `most` events from index `from` on, packed: see `picture::spacetime::record`.
    #[must_use]
    pub fn spacetime(&self, from: f64, most: u32) -> Uint32Array {
        let Recording { recorded, .. } = self;
        let events = recorded.all_events().iter().skip(from as usize).take(most as usize);
        Uint32Array::from(spacetime::records(events, recorded.declaration()).as_slice())
    }

    /// An event's causal past, as one ID per node. The node's events below that ID are in it.
    #[must_use]
    pub fn causal_past(&self, event: u32) -> Uint32Array {
        Uint32Array::from(self.recorded.chronicle().past_border(event).as_slice())
    }

    /// An event's causal future, as one ID per node. The node's events from that ID on are in it.
    #[must_use]
    pub fn causal_future(&self, event: u32) -> Uint32Array {
        Uint32Array::from(self.recorded.chronicle().future_border(event).as_slice())
    }

    /// The causal relation between two events: see `happens_before::run::Link`.
    #[must_use]
    pub fn relation(&self, a: u32, b: u32) -> JsValue {
        self.recorded.chronicle().link(a, b).map_or(JsValue::UNDEFINED, |link| object(&link))
    }

    /// An event's timestamp under this kind of logical clock. Empty if it is not a process's event.
    #[must_use]
    pub fn stamp(&self, kind: &str, event: u32) -> String {
        let kind = StampKind::of(kind);
        kind.and_then(|kind| self.recorded.chronicle().stamps.text(event, kind)).unwrap_or_default()
    }

    /// An event in one line of plain words.
    #[must_use]
    pub fn event_words(&self, event: u32) -> String {
        self.recorded.describe_event(event)
    }

    /// A mark's details, or the body of an event's message. Empty if there is neither.
    #[must_use]
    pub fn said(&self, event: u32) -> String {
        self.recorded.event_text(event).into()
    }

    /// The first violation up to the cursor.
    #[must_use]
    pub fn violation(&self) -> JsValue {
        let Some(violated) = self.recorded.violation() else { return JsValue::UNDEFINED };
        let Violated { check, time_us, event, statement, cause, cause_us, .. } = violated;
        let verdicts = self.recorded.verdicts();
        let expected = verdicts.iter().any(|v| v.plain == *check && v.expected);
        object(&ViolationView {
            time: *time_us as f64,
            event: *event,
            check,
            statement,
            cause,
            cause_time: cause_us.map(|time_us| time_us as f64),
            expected,
        })
    }

    /// Layout and all groups of the picture.
    #[must_use]
    pub fn picture(&mut self, shape: &str) -> JsValue {
        self.shown.picture(self.instant(), Room::Usual(Shape::named(shape)), &self.outlook)
    }

    /// Like `picture`, laid out for an area of this size in px.
    #[must_use]
    pub fn picture_for(&mut self, width: f64, height: f64) -> JsValue {
        self.shown.picture(self.instant(), Room::Measured(Size { width, height }), &self.outlook)
    }

    /// Moves a node on the stage. `x` and `y` are in thousandths of the drawing's width and height.
    pub fn place_node(&mut self, node: &str, x: f64, y: f64) {
        place_node(&mut self.moved, &self.recorded.stage(), node, x, y);
    }

    /// Returns all nodes to their default positions.
    pub fn put_back(&mut self) {
        self.moved.clear();
    }

    /// The type of the message that an event sends. Empty except in users' own code.
    #[must_use]
    pub fn message_type(&self, event: u32) -> String {
        happens_before::diagram::message_type(self.recorded.event_text(event))
    }

    /// The run up to the cursor, for the sequence view.
    #[must_use]
    pub fn transcript(&self) -> Transcript {
        self.recorded.transcript().into()
    }

    /// Sets whether a figure draws heartbeats and other routine messages.
    pub fn show_routine(&mut self, is_shown: bool) {
        self.shown.shows_routine = Some(is_shown);
    }

    /// Whether `changed_groups` found that the layout has changed since the last `picture`.
    #[must_use]
    pub fn rearranged(&self) -> bool {
        self.shown.is_rearranged()
    }

    /// The picture's groups that have changed since the page last received them.
    #[must_use]
    pub fn changed_groups(&mut self) -> JsValue {
        self.shown.changes(self.instant(), &self.outlook)
    }

    /// The legend's markup and size.
    #[must_use]
    pub fn key(&self) -> JsValue {
        self.instant().legend()
    }

    /// Messages and timers as they were drawn last, packed: see `picture::frame`.
    #[must_use]
    pub fn frame(&self) -> Float64Array {
        self.shown.frame()
    }

    /// The nodes' state changes for the timeline, from index `from` on, packed.
    #[must_use]
    pub fn lanes(&self, from: f64) -> Float64Array {
        let Recording { recorded, .. } = self;
        pack_lanes(recorded.lanes(from as usize), recorded.declaration(), recorded.servers())
    }

    /// How many such changes there are.
    #[must_use]
    pub fn lanes_length(&self) -> f64 {
        self.recorded.lanes_len() as f64
    }

    /// Client operations, packed: node, invoked, returned (NaN while open).
    #[must_use]
    pub fn operation_bars(&self) -> Float64Array {
        let names = self.recorded.names();
        let mut packed = Vec::new();
        for operation in self.recorded.operations() {
            let place = names.iter().position(|name| *name == operation.client).unwrap_or(0);
            packed.push(place as f64);
            packed.push(operation.invoked as f64);
            packed.push(operation.returned.map_or(f64::NAN, |time_us| time_us as f64));
        }
        Float64Array::from(packed.as_slice())
    }

    /// Faults for the timeline.
    #[must_use]
    pub fn flags(&self) -> JsValue {
        object(&self.recorded.flags())
    }
}

impl Recording {
    /// The instant to draw, with dragged nodes at their new positions.
    fn instant(&self) -> Instant {
        let Recording { recorded, moved, .. } = self;
        let view = StageView { moved: moved.clone(), ..recorded.stage() };
        Instant { view, declaration: recorded.declaration(), diagram: recorded.diagram().cloned() }
    }
}
