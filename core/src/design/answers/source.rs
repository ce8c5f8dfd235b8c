//! A design's scenario as canonical lines, each with its role, from which other scenarios are made.

use super::SECOND_US;
use crate::declare::Declaration;
use crate::design::{Design, PROTOCOL, Part, PartKind, Setting};
use crate::language::{
    Action, Diagnostic, Draft, Expectation, Goal, Kind, Reached, Value, freeze_chaos, parse,
};
use crate::protocols::DECLARATIONS;
use alloc::collections::BTreeSet;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use alloc::{format, vec};

/// What a line is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Role {
    /// The parts and their settings.
    Design,
    /// The seed, the network, the length of the run and how it is measured.
    Conditions,
    /// A fault, or a change during the run.
    Event,
    /// An expectation. A `goal` line is turned into one.
    Goal,
    /// A timing or failure model, which could forbid the faults that a question needs.
    Model,
}

#[derive(Clone, Debug)]
pub(super) struct Line {
    pub role: Role,
    pub kind: Kind,
    pub text: String,
}

/// A valid scenario of a design.
#[derive(Clone, Debug)]
pub struct Source {
    pub(super) text: String,
    /// The same with an `end` line, if it would otherwise be played for another length.
    pub(super) played: String,
    pub(super) design: Design,
    pub(super) declaration: &'static Declaration,
    pub(super) seed: u64,
    pub(super) end_us: u64,
    /// Without comments and captions, and with the faults of `chaos` written out.
    lines: Vec<Line>,
}

impl Source {
    /// Reads a scenario.
    ///
    /// # Errors
    /// Returns a diagnostic for each mistake, or one that says that the scenario is no design.
    pub fn new(text: &str) -> Result<Source, Vec<Diagnostic>> {
        Source::covering(text, 0)
    }

    /// Like [`new`](Source::new), but a run without an `end` goes on at least until `shown_us`.
    ///
    /// # Errors
    /// The same as for [`new`](Source::new).
    pub fn covering(text: &str, shown_us: u64) -> Result<Source, Vec<Diagnostic>> {
        let mut scenario = parse(text, DECLARATIONS)?;
        let declaration = DECLARATIONS.iter().copied().find(|it| it.name == PROTOCOL);
        let Some((design, declaration)) = scenario.design().zip(declaration) else {
            return Err(vec![Diagnostic {
                line: scenario.protocol_line().map_or(1, |(line, _)| line),
                column: 1,
                length: 1,
                message: format!("this is a scenario of {}, not a design.", scenario.protocol()),
                hint: format!("A design begins with “protocol {PROTOCOL}” and lists its parts."),
            }]);
        };
        let end_us = scenario.length_covering_us(shown_us);
        let played = match end_us == scenario.length_us() {
            true => text.into(),
            false => scenario.with_end(end_us).to_string(),
        };
        if let Some(frozen) = freeze_chaos(text, &scenario, declaration) {
            scenario = parse(&frozen, DECLARATIONS)?;
        }
        // A run without one of the lines must be just as long.
        scenario = scenario.with_end(end_us);
        for statement in &mut scenario.statements {
            statement.comment = None;
            if let Kind::Goal(goal) = &statement.kind {
                statement.kind = expectation_of(goal).map_or(Kind::Blank, Kind::Expect);
            }
        }
        let lines = scenario.lines().filter_map(|(_, kind)| {
            Some(Line { role: role_of(kind)?, kind: kind.clone(), text: kind.to_string() })
        });
        Ok(Source {
            text: text.into(),
            played,
            design,
            declaration,
            seed: scenario.seed(),
            end_us,
            lines: lines.collect(),
        })
    }

    /// The scenario as it was written.
    pub fn text(&self) -> &str {
        &self.text
    }

    /// The scenario of its run, which lasts until [`end_us`](Source::end_us).
    pub fn played(&self) -> &str {
        &self.played
    }

    /// When its run ends, in µs.
    pub fn end_us(&self) -> u64 {
        self.end_us
    }

    pub(super) fn lines(&self, role: Role) -> impl Iterator<Item = &Line> {
        self.lines.iter().filter(move |line| line.role == role)
    }

    /// The same, each with its index among all lines.
    pub(super) fn numbered(&self, role: Role) -> impl Iterator<Item = (usize, &Line)> {
        self.lines.iter().enumerate().filter(move |(_, line)| line.role == role)
    }

    /// All lines but those with these indexes.
    pub(super) fn without(&self, removed: &BTreeSet<usize>, seed: u64) -> String {
        let kept = self.lines.iter().enumerate().filter(|(index, _)| !removed.contains(index));
        let mut draft = Draft::new(&Vec::from_iter(kept.map(|(_, it)| &*it.text)).join("\n"));
        if seed != self.seed {
            draft.put(format!("seed {seed}"));
        }
        draft.to_string()
    }

    /// Whether no `at` line takes effect before this time.
    pub(super) fn is_steady_until(&self, until_us: u64) -> bool {
        !self
            .lines
            .iter()
            .any(|it| matches!(it.kind, Kind::At { time_us, .. } if time_us < until_us))
    }

    /// A scenario of the lines with these roles.
    pub(super) fn draft(&self, roles: &[Role]) -> Draft {
        let lines = self.lines.iter().filter(|line| roles.contains(&line.role));
        Draft::new(&lines.map(|line| &*line.text).collect::<Vec<_>>().join("\n"))
    }

    /// The value of its `set warm-up` line, in µs.
    pub fn warm_up_us(&self) -> Option<u64> {
        self.lines.iter().find_map(|line| match &line.kind {
            Kind::Set { name, value, .. } if name == "warm-up" => Some(match value {
                Value::Duration(range) => range.low,
                _ => 0,
            }),
            _ => None,
        })
    }

    /// The design under its initial load, with no faults and no goals, and the end of its warm-up.
    /// It always has one, or else empty caches would decide every answer.
    pub(super) fn steady(&self, notes: &mut Vec<String>) -> (Draft, u64) {
        let events: Vec<&str> = self.lines(Role::Event).map(|line| &*line.text).collect();
        notes.extend(super::report::listing(
            "The scenario's own faults and changes are left out",
            &events,
        ));
        let mut draft = self.draft(&[Role::Design, Role::Conditions]);
        let warm_up_us = self.warm_up_us().unwrap_or_else(|| {
            draft.put("set warm-up 2s");
            2 * SECOND_US
        });
        (draft, warm_up_us)
    }

    pub(super) fn parts(&self, kind: PartKind) -> impl Iterator<Item = &Part> {
        self.design.parts.iter().filter(move |part| part.kind == kind)
    }
}

/// The setting that says how much load these users make.
pub(super) fn load_setting(users: &Part) -> Setting {
    if users.is_on(Setting::Load) { Setting::UserCount } else { Setting::Rate }
}

/// About how many requests these users send per second if their [`load_setting`] has this value.
pub(super) fn request_rate(users: &Part, value: u64) -> u64 {
    match load_setting(users) {
        Setting::Rate => value,
        _ => value * SECOND_US / users.get(Setting::ThinkTime),
    }
}

fn expectation_of(goal: &Goal) -> Option<Expectation> {
    match &goal.reached {
        Reached::Violated(check) => Some(Expectation::Violated(check.clone(), None)),
        Reached::Holds(property, _) => Some(Expectation::Finally(property.clone())),
        _ => None,
    }
}

fn role_of(kind: &Kind) -> Option<Role> {
    Some(match kind {
        Kind::Blank => return None,
        Kind::Timing(_) | Kind::Failures(_) => Role::Model,
        Kind::At { action: Action::Say(_), .. } | Kind::When { then: Action::Say(_), .. } => {
            return None;
        }
        Kind::At { .. } | Kind::When { .. } | Kind::Fate { .. } | Kind::Chaos(_) => Role::Event,
        Kind::Expect(_) | Kind::Always(_) | Kind::Never(_) | Kind::Goal(_) => Role::Goal,
        Kind::Seed(_)
        | Kind::End(_)
        | Kind::Disk(_)
        | Kind::Set { .. }
        | Kind::Network { link: None, .. } => Role::Conditions,
        _ => Role::Design,
    })
}
