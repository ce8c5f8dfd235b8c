//! The source of each protocol's handlers as a file of the page's own, `source/NAME.json`, from
//! the same commit as the engine. The page fetches it when somebody asks why an event happened.
//! Fails the build when a message or a timer finds no handler.

mod files;
mod handlers;
mod module;

use crate::PROTOCOLS;
use files::{Files, children};
use handlers::{CallGraph, Place};
use module::Module;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

/// The page's word for each input other than messages and timers, and the names of its handler in
/// `Actor` and `Process`.
const INPUTS: [(&str, &[&str]); 4] = [
    ("request", &["on_request"]),
    ("order", &["on_command"]),
    ("boot", &["boot"]),
    ("disk", &["on_synced", "on_disk"]),
];

/// The part of a protocol's declaration that names what needs a handler.
#[derive(Deserialize)]
struct Declaration {
    name: String,
    title: String,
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
    let mut files = Files::new(&root);
    // The handlers of these two are the user's own program.
    for declaration in all.iter().filter(|it| !matches!(&*it.name, "maelstrom" | "raft-lab")) {
        let source = of_protocol(&mut files, &folder_of(&root, declaration)?, declaration)?;
        let json = serde_json::to_string(&source).map_err(|error| error.to_string())?;
        let file = folder.join(format!("{}.json", declaration.name));
        fs::write(&file, json).map_err(|error| failed(&file, error))?;
    }
    Ok(())
}

/// A protocol's folder: the one whose README has its title.
fn folder_of(root: &Path, declaration: &Declaration) -> Result<PathBuf, String> {
    let heading = format!("# {}", declaration.title);
    let has_heading = |folder: &PathBuf| {
        let readme = fs::read_to_string(folder.join("README.md"));
        readme.is_ok_and(|text| text.lines().next() == Some(&heading))
    };
    let found = children(&root.join(PROTOCOLS))?.into_iter().find(has_heading);
    found.ok_or(format!("no {PROTOCOLS}/*/README.md begins with the line `{heading}`"))
}

fn of_protocol(
    files: &mut Files,
    folder: &Path,
    declaration: &Declaration,
) -> Result<Source, String> {
    let source = of_folder(files, folder, declaration)?;
    let messages = declaration.messages.iter().map(|message| &message.name);
    let mut missing: Vec<&String> =
        messages.filter(|name| !source.messages.contains_key(*name)).collect();
    missing.extend(source.timers.iter().filter(|(_, places)| places.is_empty()).map(|it| &it.0));
    if missing.is_empty() {
        return Ok(source);
    }
    Err(format!(
        "{}: found no handler for {missing:?}. Name the variant in a `match`, `if let` or `let else` \
         that an actor's `on_message` or `on_timer` reaches",
        declaration.name
    ))
}

fn of_folder(
    files: &mut Files,
    folder: &Path,
    declaration: &Declaration,
) -> Result<Source, String> {
    let module = files.module(folder)?;
    let module = CallGraph::new(&module);
    let mut kept = Kept { module: &module, source: Source::default(), places: BTreeMap::new() };
    for (position, Named { name }) in declaration.messages.iter().enumerate() {
        let handlers = kept.keep(module.of_message(name, position));
        kept.source.messages.insert(name.clone(), handlers);
    }
    let timer = module.types.get("Timer").cloned().unwrap_or_default();
    for variant in module.variants.get(&timer).cloned().unwrap_or_default() {
        let handlers = kept.keep(module.of_timer(&format!("{timer}::{variant}")));
        kept.source.timers.push((variant, handlers));
    }
    for (input, names) in INPUTS {
        let handlers = kept.keep(module.of_input(names));
        kept.source.entries.insert(input.into(), handlers);
    }
    for (position, Named { name }) in declaration.events.iter().enumerate() {
        let lines = kept.keep(module.of_event(name, position));
        kept.source.marks.insert(name.clone(), lines);
    }
    let mut source = kept.source;
    for places in [&mut source.messages, &mut source.entries, &mut source.marks] {
        places.retain(|_, places| !places.is_empty());
    }
    for inner in module.wrapped.iter().map(|name| folder.with_file_name(name)) {
        if inner != folder && inner.join("README.md").exists() {
            source.add(of_folder(files, &inner, declaration)?);
        }
    }
    Ok(source)
}

/// The functions that somebody asks for, each once.
struct Kept<'a> {
    module: &'a Module,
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
            let of = &self.module.functions[function];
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
}

impl Source {
    /// Adds the handlers of a wrapped protocol for the messages and events that have none yet.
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
