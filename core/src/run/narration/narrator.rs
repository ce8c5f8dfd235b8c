//! Reads a trace and chooses the events that get a caption. What it says about an instant depends
//! only on the run up to that instant, so seeking never changes a caption.

use super::actions::{self, Effect};
use super::circumstances::{self, Setting};
use super::commentary::Commentary;
use super::names::Roles;
use super::phrases::Phrases;
use super::repeats::{Repeats, Topic};
use super::sentences::{self, Health, Sentences};
use super::table::{Condition, Entry, Table};
use super::updates::Updates;
use crate::declare::Symbol;
use crate::language::{Action, CAPTIONS_MAX, Selector, TRAITOR};
use crate::measure::{INTERVALS, SAMPLE_US};
use crate::process::NodeId;
use crate::run::{Beat, Run};
use crate::world::{Loss, TraceEvent, TraceEventKind};
use alloc::format;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;

/// How often an event that is marked `again` gets a caption in one episode.
const AGAIN_MAX: usize = 3;
/// How many messages that lines drop get a caption in one episode.
const DROPS_MAX: usize = 2;
/// Of the requests between two other actions, this many start an episode.
const REQUEST_EPISODES_MAX: u32 = 3;
/// Of the clients that act by themselves, this many have a result narrated in one episode.
const CLIENTS_MAX: usize = 2;
/// The least time between two captions about the load.
const LOAD_GAP_US: u64 = 2_000_000;
/// A sample covers this much time.
const WINDOW_US: u64 = INTERVALS * SAMPLE_US;

/// The narration of a run so far. An *episode* lasts from one action of the scenario to the next.
/// Within it, most kinds of event are narrated only the first time.
pub(super) struct Narrator {
    table: Table,
    pub roles: Roles,
    /// What captions call each node.
    names: Rc<[String]>,
    /// Each caption, with the number of events that must have happened for it to be due.
    beats: Vec<(u32, Beat)>,
    /// Nothing before this time gets a caption, or counts as having been narrated.
    pub from_us: u64,
    /// Whether it is for a reader who has no picture. Then it has no updates and no limit, and it
    /// counts the events that it leaves out.
    is_whole: bool,
    /// The number of events that have been read.
    scanned: u32,
    repeats: Repeats,
    request_episodes: u32,
    last_mark_us: Option<u64>,
    is_down: Vec<bool>,
    /// The nodes whose pauses will end by themselves, and when.
    paused: Vec<(NodeId, u64)>,
    /// The index of a caption about a command or a timeout. If the protocol narrates the effect at
    /// the same instant, that caption replaces it.
    stand_in: Option<usize>,
    has_violation: bool,
    has_disk_fault: bool,
    settings: Vec<Setting>,
    /// The clients that a line has given an operation which has not begun yet.
    instructed: Vec<NodeId>,
    /// The operations that lines started. Their ends are always narrated.
    followed: Vec<u32>,
    next_sample_us: u64,
    /// When the effect of the latest action on the load will show in a whole sample.
    load_due_us: Option<u64>,
    /// The last caption about the load, and its time.
    load: Option<(Health, u64)>,
    /// A design is diagnosed instead.
    pub commentary: Option<Commentary>,
    updates: Updates,
}

impl Narrator {
    pub fn new(run: &Run, from_us: u64) -> Narrator {
        let table = run.narration_table();
        let mut narrator = Narrator {
            roles: Roles::new(run, &table),
            table,
            names: run.display_names().into(),
            beats: Vec::new(),
            from_us,
            is_whole: false,
            scanned: 0,
            repeats: Repeats::default(),
            request_episodes: 0,
            last_mark_us: None,
            is_down: alloc::vec![false; run.names().len()],
            paused: Vec::new(),
            stand_in: None,
            has_violation: false,
            has_disk_fault: false,
            settings: Vec::new(),
            instructed: Vec::new(),
            followed: Vec::new(),
            next_sample_us: SAMPLE_US,
            load_due_us: Some(from_us + WINDOW_US),
            load: None,
            commentary: run.declaration().runs_designs().then(Commentary::default),
            updates: Updates::new(run, from_us),
        };
        narrator.say(0, None, sentences::opening(run));
        narrator
    }

    /// The narration up to the cursor for a reader who has no picture, without its opening. The
    /// second list has the captions that stand for several events.
    pub fn whole(run: &Run) -> [Vec<Beat>; 2] {
        let mut narrator = Narrator::new(run, 0);
        narrator.is_whole = true;
        narrator.repeats = Repeats::by_node();
        let told = narrator.beats(run).skip(1).cloned().collect();
        narrator.repeats.end_episode(|_| true);
        let phrases = Phrases::new(run);
        [told, narrator.repeats.summaries(&phrases)]
    }

    /// The captions up to the run's cursor.
    pub fn beats(&mut self, run: &Run) -> impl Iterator<Item = &Beat> {
        let (events, now_us) = (run.event_count(), run.time_us());
        for (id, event) in run.trace.known(self.scanned..events) {
            if self.is_full() {
                break;
            }
            self.repeats.has_gap |= self.scanned < id;
            self.scanned = id;
            self.sample_until(event.time_us, run);
            self.read(id, &event, run);
            self.scanned += 1;
        }
        self.sample_until(now_us, run);
        let is_due = move |(needed, beat): &&(u32, Beat)| *needed <= events && beat.time <= now_us;
        self.beats.iter().filter(is_due).map(|(_, beat)| beat)
    }

    fn is_full(&self) -> bool {
        !self.is_whole && self.beats.len() > CAPTIONS_MAX
    }

    fn say(&mut self, time: u64, event: Option<u32>, (text, under): Sentences) {
        if time < self.from_us || self.is_full() {
            return;
        }
        let (text, under) = match self.beats.len() {
            CAPTIONS_MAX if !self.is_whole => (
                "The run goes on.".into(),
                format!("Captions stop after the first {CAPTIONS_MAX}."),
            ),
            _ => self.roles.apply((text, under)),
        };
        self.updates.note_caption(time);
        let beat = super::beat(time, event.unwrap_or(0), (text, under));
        self.beats.push((event.map_or(self.scanned, |id| id + 1), beat));
    }

    /// Counts an event towards its topic, unless the topic has had `most` captions in this episode.
    fn admits(&mut self, event: &TraceEvent, topic: Topic, most: usize) -> bool {
        event.time_us >= self.from_us && self.repeats.admits((self.scanned, event), topic, most)
    }

    fn read(&mut self, id: u32, event: &TraceEvent, run: &Run) {
        let names = self.names.clone();
        let node = names.get(event.node.index()).map_or_default(String::as_str);
        let is_by_line =
            || run.trace.get(event.cause).is_some_and(|cause| cause.what == TraceEventKind::Line);
        self.note_status(event);
        self.updates.note_event(event);
        let said = match event.what {
            TraceEventKind::Line => self.line(id, event, run),
            TraceEventKind::Mark => self.mark(event, run),
            TraceEventKind::Request | TraceEventKind::Answer | TraceEventKind::GiveUp => {
                self.operation(event, node, run)
            }
            TraceEventKind::Lost if self.commentary.is_none() => self.loss(event, run),
            TraceEventKind::Resume if !is_by_line() => self.pause_ends(event),
            TraceEventKind::Exit => {
                let what = if event.sub == 1 { "refuses to start" } else { "shuts itself down" };
                let reason = run.world().exit_reason(id).filter(|reason| !reason.is_empty());
                let under = reason.map_or_default(|it| format!("Its reason: {it}."));
                Some((format!("{node} {what}."), under.replace("..", ".")))
            }
            TraceEventKind::Violated => {
                self.has_violation = true;
                None
            }
            TraceEventKind::Disk | TraceEventKind::Wipe => {
                self.has_disk_fault = true;
                None
            }
            _ => None,
        };
        if let Some(said) = said {
            self.say(event.time_us, Some(id), said);
        }
    }

    fn loss(&mut self, event: &TraceEvent, run: &Run) -> Option<Sentences> {
        let is_dropped = event.sub == Loss::Dropped as u8;
        let most = if is_dropped { DROPS_MAX } else { 1 };
        let topic = (event.what, event.sub.into());
        // A long run may need a replay to find the send, which only a caption is worth.
        let send = match event.time_us >= self.from_us && self.repeats.told(event, topic) < most {
            true => run.event(event.cause)?,
            false => run.trace.get(event.cause)?,
        };
        let kind = run.declaration().messages.get(usize::from(send.sub));
        // Heartbeats are lost after every fault, which says nothing new.
        let is_notable = is_dropped || kind.is_some_and(|kind| kind.sign != Symbol::Pulse);
        (is_notable && self.admits(event, topic, most))
            .then(|| sentences::lost(event, &send, &self.names, run.declaration()))?
    }

    /// Nodes that were paused together get one caption, when the first of them resumes.
    fn pause_ends(&mut self, event: &TraceEvent) -> Option<Sentences> {
        let names = self.names.clone();
        let due = self.paused.extract_if(.., |(_, until_us)| *until_us == event.time_us);
        let nodes: Vec<&str> = due.map(|(node, _)| &*names[node.index()]).collect();
        self.begin_episode(event.time_us);
        (!nodes.is_empty()).then(|| actions::resumed(&nodes))
    }

    fn note_status(&mut self, event: &TraceEvent) {
        let is_down = match event.what {
            TraceEventKind::Crash | TraceEventKind::Kill | TraceEventKind::Exit => true,
            TraceEventKind::Boot => false,
            _ => return,
        };
        self.paused.retain(|(node, _)| *node != event.node);
        if let Some(status) = self.is_down.get_mut(event.node.index()) {
            *status = is_down;
        }
    }

    fn begin_episode(&mut self, time_us: u64) {
        self.repeats.end_episode(|_| true);
        self.request_episodes = 0;
        self.updates.note_action();
        self.load_due_us = Some(time_us.max(self.from_us) + WINDOW_US + SAMPLE_US);
    }

    /// A line of the scenario acts. Its effects follow in the same step.
    fn line(&mut self, id: u32, event: &TraceEvent, run: &Run) -> Option<Sentences> {
        let Some(action) = actions::of_line(run, event) else {
            self.begin_episode(event.time_us);
            let line = run.world().plan().fates.get(event.a as usize)?;
            return actions::fated(line.fate, &line.message);
        };
        let later = run.trace.known(id + 1..run.event_count()).map(|(_, other)| other);
        let later = later.take_while(|other| other.time_us == event.time_us);
        let (skips, effects): (Vec<TraceEvent>, Vec<TraceEvent>) = later
            .filter(|other| other.cause == id && other.what != TraceEventKind::Violated)
            .partition(|effect| effect.what == TraceEventKind::Skipped);
        if effects.is_empty() && !skips.is_empty() {
            return None;
        }
        if let Action::Request(client, _) = action {
            self.instructed.extend(run.world().kernel.find(&(*client).into()));
            if event.time_us >= self.from_us && self.request_episodes < REQUEST_EPISODES_MAX {
                self.request_episodes += 1;
                self.repeats.end_episode(|what| what != TraceEventKind::Lost);
            }
            return None;
        }
        self.begin_episode(event.time_us);
        self.note_setting(action, run);
        let (names, servers) = (self.names.clone(), run.parsed().nodes());
        let spares_servers = !effects.is_empty()
            && effects.iter().all(|it| it.node.0 >= servers && it.node.index() < names.len());
        let mut nodes: Vec<&str> = Vec::new();
        for effect in &effects {
            self.note_status(effect);
            self.note_pause(action, effect);
            let name = names.get(effect.node.index()).map(String::as_str);
            nodes.extend(name.filter(|name| !nodes.contains(name)));
        }
        let servers = names.iter().zip(&self.is_down).take(servers.into());
        let up: Vec<&str> = servers.filter(|(_, down)| !**down).map(|(it, _)| &**it).collect();
        let effect = Effect {
            nodes: &nodes,
            up: &up,
            spares_servers,
            are_disks_sound: !self.has_disk_fault,
        };
        let is_trigger = match action {
            Action::Tell(_, call) => !call.name.starts_with(TRAITOR),
            _ => matches!(action, Action::Timeout(_)),
        };
        self.stand_in = is_trigger.then_some(self.beats.len());
        actions::describe(
            run,
            with_named_sides(run, id, action).as_ref().unwrap_or(action),
            &effect,
        )
    }

    fn note_pause(&mut self, action: &Action, effect: &TraceEvent) {
        if let Action::Pause(..) | Action::Suspend(..) | Action::Resume(_) = action {
            self.paused.retain(|(node, _)| *node != effect.node);
        }
        if let Action::Pause(_, Some(span_us)) | Action::Suspend(_, Some(span_us)) = action {
            self.paused.push((effect.node, effect.time_us + span_us));
        }
    }

    fn note_setting(&mut self, action: &Action, run: &Run) {
        let Action::Set { node, name, value } = action else { return };
        let mut parameters = run.declaration().parameters.iter().enumerate();
        if let Some((index, parameter)) = parameters.find(|(_, it)| it.name == name) {
            self.settings.push((*node, index, value.numbers(parameter).0));
        }
    }

    /// One of the protocol's own events.
    fn mark(&mut self, event: &TraceEvent, run: &Run) -> Option<Sentences> {
        let index = usize::from(event.sub);
        let topic = (event.what, event.sub.into());
        // The page shows one caption at a time.
        let is_crowded = self.last_mark_us == Some(event.time_us);
        if !self.is_whole && (is_crowded || self.repeats.told(event, topic) >= AGAIN_MAX) {
            return None;
        }
        let entry = if self.table.entries.is_empty() && !run.declaration().has_guests() {
            let under = run.declaration().events.get(index)?.about;
            Entry { event: index, again: false, conditions: Vec::new(), text: "", under }
        } else {
            let applies = |entry: &&Entry| {
                let holds = |it| circumstances::holds(it, event, &self.settings, run);
                entry.event == index && entry.conditions.iter().all(holds)
            };
            self.table.entries.iter().find(applies).filter(|it| !it.text.is_empty())?.clone()
        };
        // Attempts that cannot succeed are not worth repeating.
        let most = if entry.again && !self.updates.is_stuck() { AGAIN_MAX } else { 1 };
        if !self.admits(event, topic, most) {
            return None;
        }
        self.last_mark_us = Some(event.time_us);
        if self.stand_in.take().is_some_and(|index| index + 1 == self.beats.len()) {
            self.beats.pop_if(|(_, beat)| beat.time == event.time_us);
        }
        let fill = |text: &str| circumstances::fill(text, event, &self.names, run);
        let text = match entry.text {
            "" => fill(&format!("{{node}} reports “{}”.", run.declaration().events[index].name)),
            text => fill(text),
        };
        // After a violation, what the protocol normally guarantees may no longer be true.
        let is_about_bug = entry.conditions.iter().any(|it| matches!(it, Condition::Bug(_)));
        let under = if self.has_violation && !is_about_bug { "" } else { entry.under };
        Some((text, fill(under)))
    }

    fn operation(&mut self, event: &TraceEvent, client: &str, run: &Run) -> Option<Sentences> {
        let is_narrated = if event.what == TraceEventKind::Request {
            let index = self.instructed.iter().position(|client| *client == event.node)?;
            self.instructed.remove(index);
            self.followed.push(event.a);
            // In a long series of operations, each one's result says enough.
            let topic = (event.what, 0);
            self.repeats.told(event, topic) == 0 && self.admits(event, topic, 1)
        } else if let Some(index) = self.followed.iter().position(|it| *it == event.a) {
            self.followed.remove(index);
            true
        } else if self.is_whole {
            self.admits(event, (event.what, 0), 1)
        } else {
            self.repeats.topics_of(event.what) < CLIENTS_MAX
                && self.admits(event, (event.what, event.node.0), 1)
        };
        let operation = run.world().members.history().get(event.a as usize)?;
        is_narrated.then(|| sentences::operation(event, client, operation))
    }

    /// Says what is due at each sample up to this time: a diagnosis, an update or the load.
    fn sample_until(&mut self, time_us: u64, run: &Run) {
        while self.next_sample_us <= time_us {
            let sample_us = self.next_sample_us;
            self.next_sample_us += SAMPLE_US;
            let latest_us = self.beats.last().map_or(self.from_us, |(_, beat)| beat.time);
            if let Some(commentary) = &mut self.commentary {
                if let Some(said) = commentary.at(run, sample_us, latest_us) {
                    self.say(sample_us, None, said);
                }
                continue;
            }
            if sample_us < self.from_us || self.is_full() {
                continue;
            }
            let meter = run.world().members.meter().filter(|_| sample_us >= WINDOW_US);
            let load = meter.and_then(|meter| sentences::load(meter, sample_us));
            let latest = self.beats.last().map(|(_, beat)| beat);
            let update = match self.is_whole {
                true => None,
                false => self.updates.at(run, sample_us, latest, load.is_some()),
            };
            if let Some(said) = update.or_else(|| self.load_caption(load?, sample_us)) {
                self.say(sample_us, None, said);
                self.updates.note_dated();
            }
        }
    }

    /// The caption about a sample of the load, if one is due.
    fn load_caption(&mut self, load: (Health, Sentences), sample_us: u64) -> Option<Sentences> {
        let (health, said) = load;
        let is_due = match self.load_due_us {
            Some(due_us) => due_us <= sample_us,
            None => self.updates.is_outdated(sample_us),
        };
        let has_changed = self.load.is_some_and(|(before, said_us)| {
            before != health && said_us + LOAD_GAP_US <= sample_us
        });
        if !is_due && !has_changed {
            return None;
        }
        self.load_due_us = self.load_due_us.filter(|_| !is_due);
        self.load = Some((health, sample_us));
        Some(said)
    }
}

/// A partition by roles, such as `leader | follower`, with the nodes that had those roles.
fn with_named_sides(run: &Run, id: u32, action: &Action) -> Option<Action> {
    let Action::Partition(sides) = action else { return None };
    if sides.iter().all(|side| matches!(side, Selector::Names(_))) {
        return None;
    }
    let mut world = run.world_before(id)?;
    world.step();
    let kernel = &world.kernel;
    let side = |number: u16| {
        let own = kernel.ids().filter(|it| kernel.links.groups.get(it.index()) == Some(&number));
        Selector::of(own.map(|it| kernel.node_name(it)))
    };
    Some(Action::Partition((1..=sides.len() as u16).map(side).collect()))
}
