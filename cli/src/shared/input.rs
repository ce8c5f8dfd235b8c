//! Reads scenarios and reports their errors. It never plays one.

use crate::shared::errors::complain;
use crate::shared::file::{Limit, TextFile, is_standard};
use crate::shared::guests;
use crate::shared::kinds::Kind;
use crate::shared::progress;
use crate::shared::protocol_names;
use crate::shared::recordings::{self, is_recording};
use crate::shared::status::Status;
use happens_before::catalogue;
use happens_before::declare::{Declaration, Mode};
use happens_before::language::{check_words, parse, resolve_protocol, suggest, suggest_protocol};
use happens_before::picture::sequence::is_diagram;
use happens_before::protocols::{Registered, find};
use happens_before::recorded::Recorded;
use happens_before::run::Run;
use happens_before_maelstrom::DECLARATIONS;
use happens_before_test::shell_word;
use std::collections::BTreeSet;
use std::path::Path;

/// A file, or standard input. Prints an error if it cannot be read.
pub fn open(path: &Path, limit: Limit) -> Option<TextFile> {
    let file = TextFile::open(path, limit);
    file.map_err(|why| complain_of_file(path, &why)).ok()
}

/// Says that a file cannot be read.
pub fn complain_of_file(path: &Path, why: &std::io::Error) {
    eprintln!("error: cannot read {}: {why}{}", path.display(), protocol_names::hint_for(path));
}

/// The decoded content of any file, with its line endings as they are.
pub fn read(path: &Path) -> Option<String> {
    open(path, Limit::ANY).map(|file| file.content)
}

/// The text of a scenario file or, if there is no such file, of the built-in scenario with that name.
pub fn read_scenario(path: &Path) -> Option<String> {
    read_text(path, Limit::SCENARIO, |_| false)
}

/// What a file holds that may be a scenario or a recording.
pub enum Input {
    Scenario(String),
    Recording(Box<Recorded>),
}

/// Like [`read_scenario`], but the file may also be a recording.
pub fn read_scenario_or_recording(path: &Path) -> Option<Input> {
    let is_named = Kind::named(path) == Some(Kind::Scenario);
    let text = read_text(path, if is_named { Limit::SCENARIO } else { Limit::ANY }, is_recording)?;
    if is_recording(&text) {
        return Some(Input::Recording(recordings::read(&text, path)?.into()));
    }
    Limit::SCENARIO.check(text.len()).map_err(|why| complain_of_file(path, &why)).ok()?;
    Some(Input::Scenario(text))
}

/// Refuses a file that is clearly no scenario, unless `is_welcome` accepts its text.
fn read_text(path: &Path, limit: Limit, is_welcome: fn(&str) -> bool) -> Option<String> {
    let is_name = |name: &&str| name.chars().all(|c| c.is_alphanumeric() || c == '-');
    if let Some(name) =
        path.to_str().filter(is_name).filter(|_| !is_standard(path) && !path.is_file())
    {
        if let Some(entry) = catalogue::find(name) {
            return Some(entry.text.to_string());
        } else if let Some(protocol) = protocol_names::meant_by(path) {
            protocol_names::complain(name, protocol);
            return None;
        } else if !path.exists() {
            let hint = protocol_names::suggestion(name);
            eprintln!("error: there is no file and no built-in scenario called “{name}”. {hint}");
            return None;
        }
    }
    let text = TextFile::open(path, limit).map(|file| file.content);
    let kind = match &text {
        Ok(text) if is_welcome(text) => None,
        Ok(text) if Kind::named(path) != Some(Kind::Scenario) => Kind::of(path, text),
        Ok(_) => None,
        Err(_) => Kind::named(path).filter(|_| path.is_file()),
    };
    if let Some(kind) = kind.filter(|kind| *kind != Kind::Scenario) {
        kind.complain(path, "plays scenarios");
        return None;
    }
    text.map_err(|why| complain_of_file(path, &why)).ok()
}

/// Replaces the content of a file. Prints an error if that fails.
pub fn rewrite(file: &TextFile, content: &str) -> Status {
    let Err(error) = file.rewrite(content) else { return Status::Done };
    eprintln!("error: cannot write {}: {error}", file.path.display());
    Status::Unreadable
}

/// Loads a scenario file as a run. Prints its errors if that fails.
pub fn load(path: &Path) -> Result<Run, Status> {
    run_of(&read_scenario(path).ok_or(Status::Unreadable)?, path)
}

/// The run of a scenario that was read from this file. Prints its errors if it has any.
pub fn run_of(text: &str, path: &Path) -> Result<Run, Status> {
    refuse_diagram(text, path)?;
    guests::prepare_or_complain(text, path)?;
    let mut run = guests::run(text).map_err(|wrong| {
        complain(&wrong, text, &path.display().to_string());
        Status::Unreadable
    })?;
    progress::begin("Playing the run");
    run.report_progress(progress::advance);
    Ok(run)
}

/// The text of a scenario file. If it has a program, that is ready to run.
pub fn read_playable(path: &Path) -> Result<String, Status> {
    let text = read_scenario(path).ok_or(Status::Unreadable)?;
    refuse_diagram(&text, path)?;
    guests::prepare_or_complain(&text, path)?;
    Ok(text)
}

/// Prints an error and fails if the text is a written diagram.
pub fn refuse_diagram(text: &str, path: &Path) -> Result<(), Status> {
    if !is_diagram(text) {
        return Ok(());
    }
    let name = path.display().to_string();
    eprintln!(
        "error: {name} is a written diagram, not a scenario. To draw it: happens-before render {}",
        shell_word(&name)
    );
    Err(Status::Unreadable)
}

/// The declaration of a scenario's protocol, or `None` if the scenario does not parse.
pub fn declaration_of(text: &str) -> Option<&'static Declaration> {
    let scenario = parse(text, DECLARATIONS).ok()?;
    DECLARATIONS.iter().find(|known| known.name == scenario.protocol()).copied()
}

/// The built-in protocol with this name or alias. Prints an error if there is none.
pub fn protocol(name: &str) -> Option<&'static Registered> {
    let named = resolve_protocol(name, DECLARATIONS).filter(|(_, mode)| mode.is_none());
    let found = named.and_then(|(it, _)| find(it.name));
    if found.is_none() {
        complain_of_protocol(name);
    }
    found
}

/// Says why a name cannot be used as a protocol's, and which one may be meant.
pub fn complain_of_protocol(name: &str) {
    if guests::is_protocol(name) {
        eprintln!("error: {name} needs a program, so it has no random scenarios.");
    } else if let Some((_, Some(Mode { protocol, parameter, value, .. }))) =
        resolve_protocol(name, DECLARATIONS)
    {
        eprintln!(
            "error: {name} is the protocol {protocol} with “set {parameter} {value}”. Name \
             {protocol} here, or write “protocol {name}” in a scenario file."
        );
    } else if let Some(declaration) = catalogue::find(name).and_then(|it| declaration_of(it.text)) {
        eprintln!("error: {name} is a scenario. Its protocol is {}.", declaration.name);
    } else {
        eprintln!("error: unknown protocol “{name}”. {}", suggest_protocol(name, DECLARATIONS));
    }
}

/// Reports that none of these protocols has a check of this name, and suggests one.
pub fn complain_of_check(words: &str, known: &[&Declaration]) {
    let checks = known.iter().flat_map(|declaration| declaration.checks);
    let names: BTreeSet<String> = checks.map(|check| check_words(check.plain)).collect();
    let names: Vec<&str> = names.iter().map(String::as_str).collect();
    eprintln!("error: unknown check “{words}”. {}", suggest(words, &names));
}
