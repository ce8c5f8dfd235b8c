//! Edits a [design](crate::design) by rewriting its scenario. This is what the page's editor does.
//!
//! [`apply`] changes a copy of the design, and then writes only the lines that differ, so comments
//! and all other lines stay as they are. The result is parsed before it is returned.
//!
//! ```
//! use happens_before::design::edit::{DesignEdit, apply};
//!
//! let text = "protocol system\npart users users\npart app service\nrequest users read 100% -> app\n";
//! let edit = DesignEdit::Add { kind: "database".into(), near: None };
//! assert!(apply(text, &edit).unwrap().text.contains("on app read: get db"));
//! ```

mod add;
mod connect;
mod draft;
mod goals;
mod lines;
mod machines;
mod map;
mod mentions;
mod order;
mod remove;
mod requests;
mod settings;
mod steps;
mod tables;
#[cfg(all(test, any(feature = "system", feature = "all-protocols")))]
mod tests;
mod view;
mod write;

pub(super) use machines::{counterparts, keep_machines, retargeted, with_names};
pub use steps::Join;
pub use tables::TableChange;
#[doc(hidden)]
pub use view::{Outline, PartState, PartView};

use crate::design::{KeySource, PartKind, Verb};
use crate::language::Scenario;
use crate::language::{Diagnostic, parse};
use crate::protocols::DECLARATIONS;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use draft::Draft;
use lines::Lines;

/// Whether this build can run designs. Bindings test it, so that other builds leave this code out.
#[doc(hidden)]
pub const IS_BUILT: bool = cfg!(any(feature = "system", feature = "all-protocols"));

/// One change to a design. Parts, request types, kinds, verbs and settings are given by their words
/// in the scenario. `index` counts the steps that a part runs for a request, from 0.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Deserialize), serde(rename_all = "snake_case"))]
#[non_exhaustive]
#[allow(missing_docs, reason = "each variant's comment covers its fields")]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub enum DesignEdit {
    /// Adds a part, and connects it to the part `near` or to the service that is closest to that.
    Add { kind: String, near: Option<String> },
    /// Removes a part, the parts that only it uses, and the faults and expectations about them.
    Remove { part: String },
    /// Renames a part in every line.
    Rename { part: String, name: String },
    /// Makes one part use another in the usual way for their kinds.
    Connect { from: String, to: String },
    /// Removes all calls from one part to another.
    Disconnect { from: String, to: String },
    /// Changes a setting of a part, or of its calls `to` another. The value is in the setting's
    /// [unit](crate::design::Unit).
    Set { part: String, to: Option<String>, setting: String, value: u64 },
    /// Sends the reads of a database to its replicas, or to its primary.
    ReadFrom { database: String, is_replica: bool },
    /// Adds a step where it makes sense. Its target is a part or a table, and only `work` has none. A
    /// step that needs a table and names a database gets a new table there.
    AddStep { part: String, request: String, verb: String, target: Option<String> },
    /// Changes or removes a step.
    Step { part: String, request: String, index: usize, change: StepChange },
    /// Gives users another type of request, which begins as a copy of their first.
    AddRequest { users: String },
    /// Stops users from making a type of request.
    RemoveRequest { users: String, request: String },
    /// Renames a type of request for all users.
    RenameRequest { request: String, name: String },
    /// Changes a request's share. The other requests divide the rest in their old proportions.
    Share { users: String, request: String, share_ppm: u64 },
    /// Adds `expect PROPERTY`, in place of a line that differs only in its limit.
    Expect { property: String },
    /// Removes the `expect`, `always` or `never` line with this number.
    RemoveGoal { line: usize },
    /// Promises the data check with this name, or stops promising it.
    Promise { check: String, is_promised: bool },
    /// Gives a part the name that the user has typed. That is its display name if it cannot be an
    /// identifier, or if the part has a display name already. Otherwise the part is renamed.
    Name { part: String, name: String },
    /// Moves the box of a part or of its replicas to a [place](crate::language::design_lines::MapFact::Place).
    Place { part: String, is_replica: bool, at: (u16, u16) },
    /// Leaves the boxes of a part, or of all parts, to the layout again.
    ResetPlaces { part: Option<String> },
    /// Gives a database another table.
    AddTable { database: String },
    /// Changes or removes a table.
    Table { table: String, change: TableChange },
    /// Makes a request draw its key from a table, or create one there. Without a table, its key is
    /// from the users' own range.
    KeyFrom { users: String, request: String, table: Option<String>, is_new: bool },
    /// Gives several of the users' requests their shares at once, in parts per million. All shares
    /// must then add up to 100%.
    Mix { users: String, shares_ppm: Vec<(String, u64)> },
}

/// What happens to one step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Deserialize), serde(rename_all = "snake_case"))]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
#[non_exhaustive]
pub enum StepChange {
    /// It is removed.
    Remove,
    /// It runs before the step that was before it.
    Earlier,
    /// It runs after the step that was after it.
    Later,
    /// It follows the previous step in this way.
    Join(Join),
    /// It reads from a database's replicas, or from its primary.
    Replica(bool),
    /// It is undone if the request fails, or is not.
    Undo(bool),
    /// This share of requests takes it, in parts per million.
    Share(u64),
    /// It makes this many calls in parallel.
    Times(u32),
    /// It works for this many µs, or else for the part's own time.
    WorkFor(Option<u64>),
}

/// The result of an edit.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
#[non_exhaustive]
pub struct Edited {
    /// The new scenario, which is valid.
    pub text: String,
    /// What has changed, in a sentence or two.
    pub summary: String,
    /// The name of the part that was added or renamed.
    pub part: Option<String>,
}

/// A result whose error tells the user why an edit is refused.
type Refusable<T> = Result<T, String>;

/// Applies an edit to the scenario of a design.
///
/// # Errors
/// Says why, if the scenario is not a valid design or the edit would make it invalid.
pub fn apply(text: &str, edit: &DesignEdit) -> Result<Edited, String> {
    // Lines are searched for names, which must be spelled as the parser has read them.
    let text = &text.split_inclusive('\n').map(crate::language::composed).collect::<String>();
    let scenario = parsed(text).map_err(|errors| {
        let line = errors.first().map_or(1, |error| error.line);
        format!("Fix line {line} of the scenario first: {}", explained(&errors))
    })?;
    let mut old =
        scenario.design().ok_or("Only a scenario of the protocol system has a design.")?;
    settings::forget_initial_instances(&mut old, &scenario);
    let (mut draft, mut lines) = (Draft::new(old.clone()), Lines::new(text));
    let mut summary = perform(edit, &mut draft, &mut lines)?;
    if draft.design != old {
        draft.tidy()?;
    }
    map::follow(&mut lines, &old, &draft);
    let mut dropped = mentions::update(&mut lines, &old, &draft)?;
    write::differences(&mut lines, &old, &draft);
    dropped += mentions::drop_invalid(&mut lines)?;
    match dropped {
        0 => {}
        1 => summary += " Removed 1 line that no longer applies.",
        _ => summary += &format!(" Removed {dropped} lines that no longer apply."),
    }
    let part = draft.subject.map(|part| draft.name(part).into());
    Ok(Edited { text: lines.text(), summary, part })
}

/// Changes the design or its goals, and says what it did.
fn perform(edit: &DesignEdit, draft: &mut Draft, lines: &mut Lines) -> Refusable<String> {
    let optional = |name: &Option<String>| name.as_ref().map(|it| draft.part(it)).transpose();
    match edit {
        DesignEdit::Add { kind, near } => {
            let known = PartKind::named(kind).ok_or_else(|| unknown("kind of part", kind))?;
            draft.add(known, optional(near)?)
        }
        DesignEdit::Remove { part } => draft.remove(draft.part(part)?),
        DesignEdit::Rename { part, name } => draft.rename(draft.part(part)?, name.trim()),
        DesignEdit::Connect { from, to } => draft.connect(draft.part(from)?, draft.part(to)?),
        DesignEdit::Disconnect { from, to } => draft.disconnect(draft.part(from)?, draft.part(to)?),
        DesignEdit::Set { part, to, setting, value } => {
            draft.configure(draft.part(part)?, optional(to)?, setting, *value)
        }
        DesignEdit::ReadFrom { database, is_replica } => {
            Ok(draft.read_from(draft.part(database)?, *is_replica).into())
        }
        DesignEdit::AddStep { part, request, verb, target } => {
            draft.add_step(draft.part(part)?, draft.request(request)?, verb, target.as_deref())
        }
        DesignEdit::Step { part, request, index, change } => {
            draft.change_step(draft.part(part)?, draft.request(request)?, *index, *change)
        }
        DesignEdit::AddRequest { users } => draft.add_request(draft.part(users)?),
        DesignEdit::RemoveRequest { users, request } => {
            draft.remove_request(draft.route(users, request)?)
        }
        DesignEdit::RenameRequest { request, name } => {
            draft.rename_request(draft.request(request)?, name.trim())
        }
        DesignEdit::Share { users, request, share_ppm } => {
            draft.set_share(draft.route(users, request)?, *share_ppm)
        }
        DesignEdit::Mix { users, shares_ppm } => draft.set_mix(users, shares_ppm),
        DesignEdit::Expect { property } => goals::expect(lines, property),
        DesignEdit::RemoveGoal { line } => goals::remove(lines, *line),
        DesignEdit::Promise { check, is_promised } => goals::promise(lines, check, *is_promised),
        DesignEdit::Name { part, name } => map::name(lines, draft, draft.part(part)?, name.trim()),
        DesignEdit::Place { part, is_replica, at } => {
            map::place(lines, &draft.design, draft.part(part)?, *is_replica, *at)
        }
        DesignEdit::ResetPlaces { part } => Ok(map::reset_places(lines, draft, optional(part)?)),
        DesignEdit::AddTable { database } => {
            let table = draft.add_table(draft.part(database)?, Verb::Put)?;
            Ok(format!(
                "Added the table {}. A service's steps can now use it.",
                draft.design.tables[table].name
            ))
        }
        DesignEdit::Table { table, change } => draft.change_table(draft.table(table)?, change),
        DesignEdit::KeyFrom { users, request, table, is_new } => {
            let table = table.as_ref().map(|it| draft.table(it)).transpose()?;
            Ok(draft.key_from(
                draft.route(users, request)?,
                table.map(|it| KeySource::new(it, *is_new)),
            ))
        }
    }
}

fn parsed(text: &str) -> Result<Scenario, Vec<Diagnostic>> {
    parse(text, DECLARATIONS)
}

/// The first error's message and hint.
fn explained(errors: &[Diagnostic]) -> String {
    let words = errors.first().map(|error| format!("{} {}", error.message, error.hint));
    words.unwrap_or_default().trim_end().into()
}

fn unknown(what: &str, name: &str) -> String {
    format!("There is no {what} called “{}”.", crate::language::shorten(name, 40))
}
