//! The key `story` in the JSON of `run`: actions, roles, client replies,
//! membership changes, exits, violations and captions. The text has [the page's story](super::story).

use happens_before::declare::Family;
use happens_before::run::{AppliedAction, Run};
use happens_before::view::Status as NodeStatus;
use happens_before::world::{TraceEvent, TraceEventKind};
use serde::Serialize;

/// A longer reply is cut after this many characters: the value of a key can grow without bound.
const REPLY_CHARS_MAX: usize = 100;

/// The events that concern membership: protocol, event, description. `{peer}` is the other node,
/// and any other name in braces is that field of the node right after the event.
const MEMBERSHIP: [(&str, &str, &str); 10] = [
    ("raft", "catch-up", "brings {peer} up to date before adding it"),
    ("raft", "joint", "appends the joint configuration {members}"),
    ("raft", "change", "appends the configuration {members}"),
    ("raft", "leave", "steps down, because it is no longer a voting member"),
    ("raft", "give-up-change", "aborts the membership change"),
    ("kafka", "isr", "the in-sync replicas are now {isr}"),
    ("primary-backup", "exclude", "excludes the backup {peer}"),
    ("primary-backup", "admit", "admits the backup {peer}"),
    ("detector", "dead", "declares the member {peer} dead"),
    ("detector", "alive", "learns that the member {peer} is alive"),
];

/// One event in the story.
#[derive(Serialize)]
#[serde(rename_all = "lowercase", tag = "kind")]
pub enum Happening {
    /// A caption and its second line.
    Caption { text: String, under: String },
    /// A line of the scenario took effect. The note gives details, such as the nodes it affected.
    Line { action: String, note: String },
    /// A node took an active role, such as candidate or leader.
    Role { node: String, role: String, epoch: String },
    /// A client's request was answered; without a reply, the client gave up waiting.
    Reply { client: String, request: String, reply: Option<String> },
    /// A node changed who belongs to the cluster, or tried to.
    Membership { node: String, change: String },
    /// A process ended itself, or refused to start from its disk.
    Exit { node: String, at_start: bool, reason: &'static str },
    /// A check failed, for this reason.
    Violation { statement: String, cause: String },
}

/// An event and its time.
#[derive(Serialize)]
pub struct Moment {
    pub time_us: u64,
    #[serde(flatten)]
    pub what: Happening,
}

/// The story in order of time. Captions come after the other events of the same instant.
pub fn moments(run: &Run) -> Vec<Moment> {
    let mut story = roles(run);
    for AppliedAction { time, action, note } in run.applied_actions() {
        story.push(Moment { time_us: time, what: Happening::Line { action, note } });
    }
    story.extend(replies(run));
    story.extend(membership(run));
    story.extend(exits(run));
    for violation in run.violations() {
        let cause = run.explain(violation);
        let what =
            Happening::Violation { statement: violation.statement.clone(), cause: cause.sentence };
        story.push(Moment { time_us: violation.time_us, what });
    }
    for beat in run.beats().0 {
        let what = Happening::Caption { text: beat.text, under: beat.under };
        story.push(Moment { time_us: beat.time, what });
    }
    story.sort_by_key(|moment| moment.time_us);
    story.retain(|moment| moment.time_us <= run.time_us());
    story
}

/// The moments at which a node became a candidate or a leader, in the protocol's own terms.
fn roles(run: &Run) -> Vec<Moment> {
    let declaration = run.declaration();
    let mut seen = vec![(u8::MAX, 0); run.names().len()];
    let mut story = Vec::new();
    for (_, event) in run.notable_events().filter(|(_, event)| event.what == TraceEventKind::Face) {
        let node = event.node.index();
        let up = event.b != NodeStatus::Down as u32;
        let face = if up { (event.sub, event.a) } else { (u8::MAX, 0) };
        let state = &declaration.states[usize::from(event.sub)];
        let active = matches!(state.family, Family::Seeks | Family::Leads);
        if std::mem::replace(&mut seen[node], face) != face && up && active {
            let word = declaration.epoch;
            let what = Happening::Role {
                node: run.names()[node].clone(),
                role: state.name.to_string(),
                epoch: if word.is_empty() { "".into() } else { format!("{word} {}", event.a) },
            };
            story.push(Moment { time_us: event.time_us, what });
        }
    }
    story
}

fn replies(run: &Run) -> impl Iterator<Item = Moment> {
    let history = run.world().members.history();
    let ends = run
        .notable_events()
        .filter(|(_, it)| matches!(it.what, TraceEventKind::Answer | TraceEventKind::GiveUp));
    ends.filter_map(move |(_, event)| {
        let operation = history.get(event.a as usize)?;
        let what = Happening::Reply {
            client: run.names().get(event.node.index())?.clone(),
            request: operation.request.clone(),
            reply: (event.what == TraceEventKind::Answer).then(|| shortened(&operation.answer)),
        };
        Some(Moment { time_us: event.time_us, what })
    })
}

fn exits(run: &Run) -> impl Iterator<Item = Moment> {
    let exits = run.notable_events().filter(|(_, event)| event.what == TraceEventKind::Exit);
    exits.filter_map(|(id, event)| {
        let node = run.names().get(event.node.index())?.clone();
        let (at_start, reason) = (event.sub == 1, run.world().exit_reason(id)?);
        Some(Moment { time_us: event.time_us, what: Happening::Exit { node, at_start, reason } })
    })
}

fn shortened(reply: &str) -> String {
    match reply.char_indices().nth(REPLY_CHARS_MAX) {
        Some((end, _)) => format!("{}…", &reply[..end]),
        None => reply.to_string(),
    }
}

fn membership(run: &Run) -> Vec<Moment> {
    let declaration = run.declaration();
    let description = |event: &TraceEvent| {
        let key = (declaration.name, declaration.events.get(usize::from(event.sub))?.name);
        MEMBERSHIP.iter().find(|row| (row.0, row.1) == key).map(|row| row.2)
    };
    // The trace does not hold a node's fields, so a second run follows it to each change.
    let Ok(mut replay) = Run::new(run.text()) else { return Vec::new() };
    replay.keep_no_checkpoints();
    let mut story = Vec::new();
    for (id, event) in
        run.opening_events().0.iter().enumerate().filter(|(_, it)| it.what == TraceEventKind::Mark)
    {
        let Some(description) = description(event) else { continue };
        let node = run.names()[event.node.index()].clone();
        let peer = run.names().get(event.peer.index()).map_or_default(String::as_str);
        let mut change = description.replace("{peer}", peer);
        if change.contains('{') {
            while replay.events().len() <= id && replay.step() {}
            for (field, value) in replay.inspect(&node).unwrap_or_default() {
                change = change.replace(&format!("{{{field}}}"), &value);
            }
        }
        story.push(Moment { time_us: event.time_us, what: Happening::Membership { node, change } });
    }
    story
}
