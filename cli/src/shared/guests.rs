//! Scenarios whose nodes run the user's program: JavaScript, or a WASI module that they name.

use crate::shared::errors;
use crate::shared::file::{Limit, is_standard};
use crate::shared::status::Status;
use happens_before::language::{
    Diagnostic, Kind, ModuleLine, Scenario, Value, parse, written_protocol,
};
use happens_before::protocols::{PROTOCOLS, Registered};
use happens_before::run::Run;
use happens_before_maelstrom::{self as maelstrom, DECLARATIONS, ProgramKind, share_sandbox};
use happens_before_sandbox::{javascript, wasi};
use std::fs::File;
use std::path::{Path, PathBuf};

/// What to print in place of a link, which cannot hold a module.
pub const HOW_TO_WATCH: &str = "to watch it, save it as a file and run `happens-before open FILE`";

/// Why a scenario's program cannot be run.
pub enum Unrunnable {
    /// The scenario is invalid, or its module cannot be used.
    Invalid(Vec<Diagnostic>),
    /// This build of the command has no JavaScript engine. The text says what to do.
    NoEngine(String),
}

/// Whether a scenario names a protocol for users' own nodes. It need not be valid.
pub fn are_in(text: &str) -> bool {
    written_protocol(text).is_some_and(is_protocol)
}

/// Whether this is the name of such a protocol.
pub fn is_protocol(name: &str) -> bool {
    maelstrom::PROTOCOLS.iter().any(|it| it.declaration.name.eq_ignore_ascii_case(name))
}

/// Whether it is an exercise whose program the reader has yet to write.
pub fn is_exercise(text: &str) -> bool {
    parse(text, DECLARATIONS).is_ok_and(|it| {
        let has_goal = it.lines().any(|(_, kind)| matches!(kind, Kind::Goal(_)));
        has_goal && it.module().is_none() && it.program().next().is_none()
    })
}

/// A valid scenario's `module` line, with its number.
pub fn module_in(text: &str) -> Option<(u32, ModuleLine)> {
    are_in(text).then(|| parse(text, DECLARATIONS))?.ok()?.module()
}

/// How long the clients make requests. None for a built-in protocol.
pub fn time_limit_us(scenario: &Scenario) -> Option<u64> {
    let mut declarations = maelstrom::PROTOCOLS.iter().map(|it| it.declaration);
    let declaration = declarations.find(|it| it.name == scenario.protocol())?;
    let parameter = declaration.parameters.iter().find(|it| it.name == "time-limit")?;
    match scenario.parameter(parameter.name) {
        Some(Value::Duration(range)) => Some(range.low),
        _ => Some(parameter.default.0),
    }
}

/// The protocols among which to look for this scenario's.
pub fn protocols_for(text: &str) -> &'static [Registered] {
    if are_in(text) { maelstrom::PROTOCOLS } else { PROTOCOLS }
}

/// A run of any scenario. If it has a program, call [`prepare`] first.
pub fn run(text: &str) -> Result<Run, Vec<Diagnostic>> {
    Run::among(text, protocols_for(text))
}

/// Loads the program of a scenario from `file`, if it has one, for the next runs on all threads.
pub fn prepare(text: &str, file: &Path) -> Result<(), Unrunnable> {
    if !are_in(text) {
        return Ok(());
    }
    let scenario = parse(text, DECLARATIONS).map_err(Unrunnable::Invalid)?;
    if let Some((line, module)) = scenario.module() {
        let path = locate(&module, file);
        return load_module(&path, module.arguments).map_err(|message| {
            let hint = match path.exists() {
                true => String::new(),
                false => "Give its path from the scenario's folder or the current one.".into(),
            };
            Unrunnable::Invalid(vec![Diagnostic { line, column: 1, length: 1, message, hint }])
        });
    }
    if scenario.program().next().is_some() {
        load_javascript().map_err(|why| Unrunnable::NoEngine(format!("not judged: {why}")))?;
    }
    Ok(())
}

/// Like [`prepare`], but prints what is wrong.
pub fn prepare_or_complain(text: &str, file: &Path) -> Result<(), Status> {
    let name = file.display().to_string();
    prepare(text, file).map_err(|why| match why {
        Unrunnable::Invalid(wrong) => {
            errors::complain(&wrong, text, &name);
            Status::Unreadable
        }
        Unrunnable::NoEngine(why) => {
            eprintln!("{name}: {why}");
            Status::Unknown
        }
    })
}

/// Fails for a scenario with a program, after saying why it is not judged.
pub fn refuse(text: &str, file: &Path, why: &str) -> Result<(), Status> {
    if !are_in(text) {
        return Ok(());
    }
    eprintln!("{}: not judged: {why}", file.display());
    Err(Status::Unknown)
}

/// Makes the next runs of a scenario with JavaScript execute it.
pub fn load_javascript() -> Result<(), String> {
    javascript::sandbox()?;
    share_sandbox(ProgramKind::JavaScript, || javascript::sandbox().ok());
    Ok(())
}

/// Makes the next runs of a scenario with a `module` line execute this file.
pub fn load_module(path: &Path, arguments: Vec<String>) -> Result<(), String> {
    let module = read_module(path).and_then(|bytes| wasi::Module::new(&bytes));
    let module = module
        .map_err(|why| format!("cannot run {}: {}.", path.display(), why.trim_end_matches('.')))?;
    share_sandbox(ProgramKind::Module, move || Some(module.sandbox(&arguments)));
    Ok(())
}

pub fn read_module(path: &Path) -> Result<Vec<u8>, String> {
    if !path.is_file() {
        return Err(if path.exists() { "it is not a file" } else { "there is no such file" }.into());
    }
    File::open(path).and_then(|file| Limit::MODULE.read(file)).map_err(|why| why.to_string())
}

/// The module's file: beside the scenario, or else in the current folder.
fn locate(module: &ModuleLine, scenario: &Path) -> PathBuf {
    let folder = scenario.parent().filter(|_| !is_standard(scenario));
    let beside = folder.map(|folder| folder.join(&module.path));
    beside.filter(|path| path.exists()).unwrap_or_else(|| module.path.clone().into())
}

/// The scenario with its module's path from the current folder, so that a printed copy finds it.
pub fn relocated(text: String, file: &Path) -> String {
    let Some((number, mut module)) = module_in(&text) else { return text };
    module.path = locate(&module, file).display().to_string();
    let line = |(place, line): (u32, &str)| match place == number {
        true => format!("{module}\n"),
        false => line.to_string(),
    };
    (1..).zip(text.split_inclusive('\n')).map(line).collect()
}
