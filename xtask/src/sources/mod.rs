//! The source of each protocol's handlers as a file of the page's own, `source/NAME.json`, from
//! the same commit as the engine. The page fetches it when somebody asks why an event happened.
//! Fails the build when a message or a timer finds no handler.

mod handlers;
mod room;

use handlers::{Place, once};
use room::Room;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

/// Rooms that are not called like their protocol.
const FOLDERS: [(&str, &str); 3] =
    [("primary-backup", "backup"), ("two-generals", "generals"), ("commit-wait", "commitwait")];

/// Files beside the rooms in which handlers stand that several of them share.
const SHARED: [&str; 5] =
    ["client.rs", "channel.rs", "epoch_log.rs", "errand.rs", "files/store.rs"];

/// Rooms whose messages are one struct, or whose handler names not every variant: what it does not
/// name is handled where the handler begins.
const ONE_FUNCTION: [&str; 3] = ["clocks", "two-generals", "detector"];

/// A room inside of which another stands: messages of that one's kinds are handled there.
const INSIDE: [(&str, &str); 1] = [("lock", "raft")];

/// The part of a protocol's declaration that names what needs a handler.
#[derive(Deserialize)]
struct Declaration {
    name: String,
    messages: Vec<Named>,
    events: Vec<Named>,
}

#[derive(Deserialize)]
struct Named {
    name: String,
}

/// A function as the page shows it.
#[derive(Serialize)]
struct Shown {
    name: String,
    file: String,
    line: usize,
    text: String,
}

/// What the page reads of a protocol.
#[derive(Serialize, Default)]
struct Source {
    functions: Vec<Shown>,
    /// By the kind of message.
    messages: BTreeMap<String, Vec<Place>>,
    /// By the timer's place in its enum: its name, its handlers.
    timers: Vec<(String, Vec<Place>)>,
    /// By the event's name: who marks it.
    marks: BTreeMap<String, Vec<Place>>,
    /// Handlers of all else: `request`, `disk`, `order`, `boot`.
    entries: BTreeMap<String, Vec<Place>>,
}

/// Writes a file into `folder` for each protocol in the JSON file `declarations`. Sources are read
/// from the working directory, which is the repository's root.
pub fn write(declarations: &Path, folder: &Path) -> Result<(), String> {
    let failed = |path: &Path, error: std::io::Error| format!("{}: {error}", path.display());
    let root = std::env::current_dir().map_err(|error| error.to_string())?;
    let json = fs::read(declarations).map_err(|error| failed(declarations, error))?;
    let all: Vec<Declaration> = serde_json::from_slice(&json).map_err(|error| error.to_string())?;
    fs::create_dir_all(folder).map_err(|error| failed(folder, error))?;
    for declaration in &all {
        let source = of_protocol(&root, declaration, &all)?;
        let json = serde_json::to_string(&source).map_err(|error| error.to_string())?;
        let file = folder.join(format!("{}.json", declaration.name));
        fs::write(&file, json).map_err(|error| failed(&file, error))?;
    }
    Ok(())
}

fn read(root: &Path, protocol: &str) -> Result<Room, String> {
    let known = FOLDERS.iter().find(|(name, _)| *name == protocol);
    let folder = known.map_or(protocol, |(_, folder)| folder);
    Room::read(root, &root.join("core/src/protocols").join(folder), &SHARED)
}

fn of_protocol(
    root: &Path,
    declaration: &Declaration,
    all: &[Declaration],
) -> Result<Source, String> {
    let name = declaration.name.as_str();
    let room = read(root, name)?;
    let entry = |what: &str| room.entry(what).ok_or(format!("{name}: no Process::{what}"));
    let mut kept = Kept { room: &room, source: Source::default(), places: BTreeMap::new() };

    let on_message = entry("on_message")?;
    for (place, message) in declaration.messages.iter().enumerate() {
        let handlers = kinds_of(&room, on_message, place as u64);
        if handlers.is_empty() && ONE_FUNCTION.contains(&name) {
            kept.message(&message.name, vec![(on_message, 0)]);
        } else if !handlers.is_empty() {
            kept.message(&message.name, handlers);
        }
    }
    let on_timer = entry("on_timer")?;
    let timer = room.types.get("Timer").cloned().unwrap_or_default();
    for variant in room.variants.get(&timer).cloned().unwrap_or_default() {
        let mut handlers = room.handlers(on_timer, &format!("{timer}::{variant}"));
        // Who handles all timers that it sets names none.
        handlers.extend(room.handed_on(on_timer, &timer));
        if handlers.is_empty() {
            handlers = vec![(on_timer, 0)];
        }
        let handlers = kept.keep(once(handlers));
        kept.source.timers.push((variant, handlers));
    }
    for (what, function) in
        [("request", "on_request"), ("order", "on_order"), ("boot", "boot"), ("disk", "on_disk")]
    {
        // What a room leaves to the trait it does not handle.
        if let Some(entry) = room.entry(function) {
            let durable = room.handlers(entry, "DiskEvent::Durable");
            let handlers = if durable.is_empty() { room.same_name(entry) } else { durable };
            let handlers = kept.keep(handlers);
            kept.source.entries.insert(what.into(), handlers);
        }
    }
    for (place, event) in declaration.events.iter().enumerate() {
        let marking = room.naming("event::", place as u64);
        let marking = kept.keep(marking);
        if !marking.is_empty() {
            kept.source.marks.insert(event.name.clone(), marking);
        }
    }
    let mut source = kept.source;
    if let Some((_, inner)) = INSIDE.iter().find(|(outer, _)| *outer == name) {
        let known = all.iter().find(|known| known.name == *inner);
        let inner = of_protocol(root, known.ok_or(format!("{name}: no protocol {inner}"))?, all)?;
        source.add(inner);
    }
    let lacks: Vec<&str> = declaration.messages.iter().map(|message| &*message.name).collect();
    let lacks: Vec<&str> =
        lacks.into_iter().filter(|kind| !source.messages.contains_key(*kind)).collect();
    if lacks.is_empty() && (!source.timers.is_empty() || timer.is_empty()) {
        Ok(source)
    } else {
        Err(format!("{name}: no handler is found of {lacks:?}"))
    }
}

/// Who handles the messages of a kind: the handler of their variant and, where that looks into
/// the message as the kind's pattern does, the branch there.
fn kinds_of(room: &Room, on_message: usize, kind: u64) -> Vec<Place> {
    let message = room.types.get("Message").cloned().unwrap_or_default();
    let own = format!("{message}::");
    let mut found: Vec<Place> = Vec::new();
    if room.kinds.is_empty() {
        // Kinds are the variants in their order, where `kind` does not say more.
        let variant = room.variants.get(&message).and_then(|all| all.get(kind as usize));
        return variant.map_or(found, |one| room.handlers(on_message, &format!("{own}{one}")));
    }
    for (names, _) in room.kinds.iter().filter(|(_, name)| room.constant(name) == Some(kind)) {
        let (variants, inner): (Vec<&String>, Vec<&String>) =
            names.iter().partition(|name| name.starts_with(&own));
        for (function, line) in variants.iter().flat_map(|name| room.handlers(on_message, name)) {
            let mut places: Vec<Place> =
                inner.iter().flat_map(|name| room.handlers(function, name)).collect();
            if places.is_empty() {
                places.push((function, line));
            }
            found.extend(places);
        }
    }
    once(found)
}

/// The functions that somebody asks for, each once.
struct Kept<'a> {
    room: &'a Room,
    source: Source,
    places: BTreeMap<usize, usize>,
}

impl Kept<'_> {
    fn keep(&mut self, handlers: Vec<Place>) -> Vec<Place> {
        handlers.into_iter().map(|(function, line)| (self.place(function), line)).collect()
    }

    fn place(&mut self, function: usize) -> usize {
        let functions = &mut self.source.functions;
        *self.places.entry(function).or_insert_with(|| {
            let of = &self.room.functions[function];
            let name = match of.of.as_str() {
                "" => of.name.clone(),
                whose => format!("{whose}::{}", of.name),
            };
            functions.push(Shown {
                name,
                file: of.file.clone(),
                line: of.line,
                text: of.text.clone(),
            });
            functions.len() - 1
        })
    }

    fn message(&mut self, kind: &str, handlers: Vec<Place>) {
        let handlers = self.keep(handlers);
        self.source.messages.insert(kind.into(), handlers);
    }
}

impl Source {
    /// What stands inside of it, where it says nothing itself.
    fn add(&mut self, inner: Source) {
        let from = self.functions.len();
        let moved = |places: Vec<Place>| -> Vec<Place> {
            places.into_iter().map(|(function, line)| (from + function, line)).collect()
        };
        for (kind, places) in inner.messages {
            self.messages.entry(kind).or_insert(moved(places));
        }
        for (event, places) in inner.marks {
            self.marks.entry(event).or_insert(moved(places));
        }
        self.functions.extend(inner.functions);
    }
}
