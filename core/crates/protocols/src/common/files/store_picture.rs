//! The storage in the pictures of the lock protocols: its files, and its latest decision.

use super::Storage;
use super::picture::{accuse, track_of};
use crate::fencing::Token;
use crate::kit::figure::{Note, Part};
use crate::kit::*;
use alloc::format;

/// A file's contents or highest token, and the requests that the storage rejected.
const FILE: &str = "file";
/// A file's contents.
const CONTENTS: &str = "contents";
/// The storage's decisions. A rejection has a label that says why.
const DECISION: &str = "decision";
const DECISION_SHOWN_US: u64 = ms(300);
const FILES_MAX: usize = 3;

/// What the storage checks before it writes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Checks {
    Nothing,
    Tokens,
    Versions,
}

/// What the storage did with a client's request.
pub(crate) enum Decision {
    Accepted,
    Rejected(Token),
    /// The token lacks the lock service's signature.
    Unsigned(Token),
    Conflict,
}

/// The storage node in a picture.
pub(crate) struct Store<'a> {
    pub id: NodeId,
    /// Its state, unless it is down.
    pub storage: Option<&'a Storage>,
    pub checks: Checks,
}

impl Store<'_> {
    pub fn observe(&self, decision: Option<Decision>, history: &mut History) {
        let Some(storage) = self.storage else { return };
        let writer = storage.shown().1.last().map_or_default(|(token, _)| token.0);
        for (name, file) in storage.files() {
            let (token, contents) = (file.highest(), file.peek());
            let chip = match self.checks {
                Checks::Tokens if token == Token::NONE => None,
                Checks::Tokens => Some(Chip::settled(format!("token {token}")).colour(token.0)),
                _ => Some(Chip::settled(format!("\"{contents}\"")).colour(writer)),
            };
            history.state(FILE, track_of(name), chip);
            history.state(
                CONTENTS,
                track_of(name),
                Some(Chip::outlined(format!("\"{contents}\""))),
            );
        }
        let Some(decision) = decision else { return };
        let (title, token) = match decision {
            Decision::Accepted => return history.point(DECISION, self.id, Chip::default(), []),
            Decision::Rejected(token) => {
                let title = match storage.files().count() {
                    1 => comparison(token, storage.highest_of_all()) + ": rejected",
                    _ => format!("Token {token} is rejected"),
                };
                (title, token)
            }
            Decision::Unsigned(token) => (format!("{token} is not signed: rejected"), token),
            Decision::Conflict => ("Old version: rejected".to_string(), Token::NONE),
        };
        history.point(DECISION, self.id, Chip::default(), [Chip::plain(title)]);
        let cross = Chip::outlined("×").colour(token.0);
        history.point(FILE, self.id, cross, [Chip::outlined("rejected").colour(token.0)]);
    }

    /// A box with the files. The first file's cells are named `contents`, and `highest-token` or
    /// `version`. `lost_us` is when the check against lost updates failed, if it has.
    pub fn part(&self, past: &Past, files: &[Text], lost_us: Option<u64>) -> Part {
        let frame = Part::frame("Storage").of(self.id).subtitle(match self.checks {
            Checks::Nothing => "accepts every write",
            Checks::Tokens => "checks tokens",
            Checks::Versions => "checks versions",
        });
        let Some(storage) = self.storage else { return frame };
        let row = |(position, name): (usize, &Text)| {
            let (file, token) = (storage.file(name), storage.highest(name));
            let cell = |chip, part: &str, words: &str| {
                let part = if position == 0 { part.to_string() } else { format!("{part}-{name}") };
                Part::cell(chip).named(part).subtitle(words)
            };
            let contents = if file.edits == 0 { file.to_string() } else { format!("\"{file}\"") };
            // The check does not say which file has lost an update.
            let lost_us = lost_us.filter(|_| files.len() == 1);
            let contents = Chip::outlined(contents).wrong_if(lost_us.is_some());
            let overwritten = lost_us.and_then(|time_us| overwritten(past, name, time_us));
            let guard = match self.checks {
                Checks::Nothing => None,
                Checks::Tokens => Some(cell(token_chip(token), "highest-token", "highest token")),
                Checks::Versions => Some(cell(Chip::outlined(file.edits), "version", "version")),
            };
            Part::row().with_all(guard).with_all(overwritten).with(cell(contents, "contents", name))
        };
        frame.with_all(files.iter().take(FILES_MAX).enumerate().map(row))
    }

    /// The note on a request that has just been rejected.
    pub fn rejection<P: Protocol>(&self, view: &WorldView<P>, past: &Past) -> Option<Note> {
        let latest = past.points(DECISION, self.id).pop()?;
        let title = &latest.labels.first()?.text;
        let is_recent = view.now_us() < latest.time_us + DECISION_SHOWN_US;
        is_recent.then(|| Note::new(self.id, title, ""))
    }

    /// The red note for a lost update.
    pub fn lost_update(&self) -> Note {
        Note::new(self.id, "An edit is lost", "").wrong_if(true)
    }

    /// The lane of the only file. With several files there is no room for it.
    pub fn lane<P: Protocol>(
        &self,
        view: &WorldView<P>,
        past: &Past,
        files: &[Text],
    ) -> Option<Lane> {
        let note = if self.checks == Checks::Tokens { "highest token" } else { "contents" };
        let spans = match files {
            [] => Vec::new(),
            [file] => past.spans(FILE, track_of(file)),
            _ => return None,
        };
        let lane = Lane::new("Storage").for_nodes([self.id]).note(note);
        let spans = accuse(view, spans, |violation| violation.nodes == [self.id]);
        Some(lane.spans(spans).points(past.points(FILE, self.id)))
    }
}

/// The contents that the write before this time replaced, unless that write only added to them.
fn overwritten(past: &Past, file: &str, time_us: u64) -> Option<Part> {
    let spans = past.spans(CONTENTS, track_of(file));
    let [old, new] = spans.windows(2).rfind(|pair| pair[1].from_us <= time_us)? else {
        return None;
    };
    let is_kept = new.chip.text.starts_with(old.chip.text.trim_end_matches('"'));
    (!is_kept).then(|| Part::cell(old.chip.clone()).subtitle("overwritten").struck_if(true))
}

/// A token that has been recorded, or "none".
pub(crate) fn token_chip(token: Token) -> Chip {
    match token {
        Token::NONE => Chip::outlined("none"),
        _ => Chip::settled(token).colour(token.0),
    }
}

/// Such as "33 < 34".
fn comparison(token: Token, highest: Token) -> String {
    let sign = ["<", "=", ">"][(token.cmp(&highest) as i8 + 1) as usize];
    format!("{token} {sign} {highest}")
}
