//! The comments with which a design arranges its service map: `# name:` and `# place:`. They are
//! comments so that they cannot change the run, and so that every release can play the design.

use crate::design::{Design, PLACE_MAX, PartId, Setting};
use crate::language::{Directive, Keyword, display_name};
use alloc::format;
use alloc::string::String;

/// What a comment says about one box of the service map.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct MapNote {
    /// The part.
    pub part: PartId,
    /// It is about the box of the part's replicas.
    pub is_replica: bool,
    /// What it says.
    pub fact: MapFact,
}

/// The content of a [`MapNote`].
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum MapFact {
    /// `# name: app Order service`: the display name.
    Name(String),
    /// `# place: app 40% 25%`: the box's centre along the flow of requests and across it, each from
    /// 0 to [`PLACE_MAX`].
    Place(u16, u16),
}

impl MapNote {
    /// A note about a part's own box, or about that of its replicas.
    pub fn new(part: PartId, is_replica: bool, fact: MapFact) -> MapNote {
        MapNote { part, is_replica, fact }
    }

    /// The note in a directive, or what is wrong with it. One that reads as prose has neither.
    pub fn read(directive: Directive, design: &Design) -> Option<Result<MapNote, String>> {
        let text = directive.text;
        let (name, rest) = text.split_once(char::is_whitespace).unwrap_or((text, ""));
        let (part, rest) = (design.part_named(name), rest.trim_start());
        let replicas = rest.strip_prefix("replica").filter(|_| directive.keyword == Keyword::Place);
        let fact = match directive.keyword {
            Keyword::Name if part.is_some() => display_name(rest).map(MapFact::Name),
            Keyword::Place if part.is_some() || rest.ends_with('%') => {
                place(replicas.unwrap_or(rest))
            }
            _ => return None,
        };
        Some(match part {
            None => Err(format!("there is no part “{}”", crate::language::shorten(name, 40))),
            Some(part) if replicas.is_some() && !design.parts[part].is_on(Setting::Replicas) => {
                Err(format!("{name} has no replicas"))
            }
            Some(part) => fact.map(|fact| MapNote::new(part, replicas.is_some(), fact)),
        })
    }

    /// Whether both say the same kind of thing about the same box.
    pub fn rivals(&self, other: &MapNote) -> bool {
        let key = |it: &MapNote| (it.part, it.is_replica, core::mem::discriminant(&it.fact));
        key(self) == key(other)
    }

    /// The line that [`read`](Self::read) gives this note for.
    pub fn line(&self, design: &Design) -> String {
        let part = &design.parts[self.part].name;
        match &self.fact {
            MapFact::Name(name) if name.starts_with(['"', '“']) => {
                format!("# name: {part} \"{}\"", name.replace('\\', "\\\\").replace('"', "\\\""))
            }
            MapFact::Name(name) => format!("# name: {part} {name}"),
            MapFact::Place(along, across) => {
                let [along, across] = [along, across].map(|it| match it % 10 {
                    0 => format!("{}%", it / 10),
                    tenths => format!("{}.{tenths}%", it / 10),
                });
                let replica = if self.is_replica { " replica" } else { "" };
                format!("# place: {part}{replica} {along} {across}")
            }
        }
    }
}

fn place(text: &str) -> Result<MapFact, String> {
    let thousandths = |word: &str| {
        let number = word.strip_suffix('%')?;
        let (whole, tenths) = number.split_once('.').unwrap_or((number, "0"));
        let tenths = tenths.parse::<u8>().ok().filter(|_| tenths.len() == 1)?;
        let share = u16::from(whole.parse::<u8>().ok()?) * 10 + u16::from(tenths);
        (share <= PLACE_MAX).then_some(share)
    };
    let mut shares = text.split_whitespace().map(thousandths);
    match [shares.next(), shares.next(), shares.next()] {
        [Some(Some(along)), Some(Some(across)), None] => Ok(MapFact::Place(along, across)),
        _ => Err("it needs two percentages up to 100%, as in “# place: app 40% 62.5%”".into()),
    }
}
