//! Lines that are valid but do not do what they say: commands that a node ignores, parameters that
//! the protocol overrules or does not use, load without a client, chaos that draws nothing or stops early,
//! incomplete operations, hidden captions, and mistakes in comments about the picture.

use crate::declare::Unit;
use crate::faults::FAULTS;
use crate::language::{
    Action, CAPTIONS_MAX, CHAOS, CHAOS_ACTIONS_MAX, Chaos, ChaosKind, FieldValue, Kind, Name,
    NodeName, OperationCall, Property, RUN_WORDS, Value,
};
use crate::run::Run;
use crate::run::play::line_effects::rank_of;
use crate::world::{Command, LineClass};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;
use litemap::LiteMap;

/// The node, the parameter and the value, if a line or its action sets one.
pub(super) fn setting_of(kind: &Kind) -> Option<(Option<Name>, &str, &Value)> {
    let (Kind::Set { node, name, value }
    | Kind::At { action: Action::Set { node, name, value }, .. }
    | Kind::When { then: Action::Set { node, name, value }, .. }) = kind
    else {
        return None;
    };
    Some((*node, name, value))
}

/// The node and the value, if a line or its action sets a rate or a number of users.
fn load_set_by(kind: &Kind) -> Option<(Option<Name>, &Value)> {
    let (node, name, value) = setting_of(kind)?;
    matches!(name, "rate" | "users").then_some((node, value))
}

#[doc(hidden)]
impl Run {
    /// Lines that do not do what they say, as (line, why), in order of lines and as far as is known
    /// at the cursor. Unlike the lines of [`without_effect`](Run::without_effect), they never fail
    /// a test.
    pub fn warnings(&self) -> Vec<(u32, String)> {
        let mut warnings = self.ignored_commands();
        for (line, kind) in self.scenario.lines() {
            let why = match kind {
                Kind::Set { node, name, value } => self.unused_value(None, *node, name, value),
                Kind::At { action: Action::Set { node, name, value }, .. }
                | Kind::When { then: Action::Set { node, name, value }, .. } => {
                    let action = rank_of(&self.world, line);
                    action.and_then(|it| self.unused_value(Some(it), *node, name, value))
                }
                Kind::Never(Property::Field { node, field, value: FieldValue::Is(value) }) => {
                    self.comparison_in_words(node, field, &value.to_string())
                }
                Kind::Chaos(chaos) => self.idle_chaos(line, chaos),
                Kind::Client { operations, .. } => {
                    operations.iter().find_map(|call| self.incomplete(call))
                }
                Kind::At { action: Action::Request(_, call), .. }
                | Kind::When { then: Action::Request(_, call), .. } => self.incomplete(call),
                _ => None,
            };
            warnings.extend(why.map(|why| (line, why)));
        }
        warnings.extend(self.load_without_client());
        warnings.extend(
            self.scenario
                .lines()
                .filter_map(|(line, kind)| Some((line, self.load_on_server(kind)?))),
        );
        warnings.extend(self.design_warnings());
        warnings.extend(self.too_many_captions());
        let hidden = self.index.captions.hidden(self.world.kernel.events, self.now_us);
        warnings.extend(hidden.map(|line| (line, "written for another run".to_string())));
        for (line, statement) in (1..).zip(&self.scenario.statements) {
            if statement.written_run_note().is_some() && statement.run_note().is_none() {
                let words = RUN_WORDS.map(|(word, ..)| word).join(", ");
                warnings.push((line, format!("“run:” is ignored here; it needs one of {words}")));
            }
        }
        warnings.extend(self.picture_warnings());
        warnings.order_by_key(|(line, _)| *line);
        warnings
    }

    /// `tell` lines that every node ignored, every time.
    fn ignored_commands(&self) -> Vec<(u32, String)> {
        let plan = self.world.plan();
        let mut lines: LiteMap<u32, &Command> = LiteMap::new();
        for command in self.world.commands() {
            let line = match command.line {
                (LineClass::At, rank) => plan.at.get(rank as usize).map(|at| at.line),
                (_, rank) => plan.when.get(rank as usize).map(|when| when.line),
            };
            if let Some(line) = line
                && (command.ignored.is_none() || !lines.contains_key(&line))
            {
                lines.insert(line, command);
            }
        }
        let describe = |(line, command): (&u32, &&Command)| {
            let (node, why) = (&self.names[command.node.index()], command.ignored?);
            Some((*line, format!("the command is ignored, because {node} {why}")))
        };
        lines.iter().filter_map(describe).collect()
    }

    /// Only clients generate load. The warning is on the first line that asks for some, or else on
    /// the `protocol` line if there is load by default.
    fn load_without_client(&self) -> Option<(u32, String)> {
        let declaration = self.declaration();
        let rate = declaration.parameters.iter().find(|parameter| parameter.name == "rate")?;
        if declaration.roles.len() < 2 || !self.scenario.client_names(declaration).is_empty() {
            return None;
        }
        let asks = self.scenario.lines().find(|(_, kind)| {
            load_set_by(kind).is_some_and(|(_, value)| *value != Value::Count(0))
        });
        let has_default = rate.default.0 > 0 && self.scenario.parameter(rate.name).is_none();
        let protocol = self.scenario.protocol_line().filter(|_| has_default);
        let line = asks.map(|(line, _)| line).or(protocol.map(|(line, _)| line))?;
        Some((line, "there is no client to generate the load; add the line “client c1”".into()))
    }

    /// A rate or a number of users that is set on a node that is not a client.
    fn load_on_server(&self, kind: &Kind) -> Option<String> {
        let node = load_set_by(kind)?.0.filter(|_| self.declaration().roles.len() >= 2)?;
        (!self.world.kernel.is_client(self.world.kernel.find(&node.into())?))
            .then(|| format!("only clients generate load, and {node} is not a client"))
    }

    fn too_many_captions(&self) -> Option<(u32, String)> {
        let repeats =
            |kind: &Kind| matches!(kind, Kind::When { again: true, then: Action::Say(_), .. });
        let (line, _) = self.scenario.lines().find(|(_, kind)| repeats(kind))?;
        self.index.captions.is_full(self.world.kernel.events).then(|| {
            (line, format!("the limit of {CAPTIONS_MAX} captions is reached, so no more are shown"))
        })
    }

    /// `action` is the place of an `at` or `when` line in the plan.
    fn unused_value(
        &self,
        action: Option<(LineClass, u32)>,
        node: Option<Name>,
        name: &str,
        value: &Value,
    ) -> Option<String> {
        let id = node.and_then(|node| self.world.kernel.find(&node.into()));
        if let Some((node, id)) = node.zip(id)
            && name.starts_with("client-")
            && !self.world.kernel.is_client(id)
        {
            return Some(format!("only clients use {name}, and {node} is not a client"));
        }
        let parameters = self.declaration().parameters;
        let index = parameters.iter().position(|known| known.name == name)?;
        let overruled = self.world.overruled(action, id, index).and_then(|(used, why)| {
            let used = match parameters[index].unit {
                Unit::Choice(words) => Value::Word(words.get(used as usize)?.to_string()),
                Unit::Count => Value::Count(used),
                _ => Value::Duration(crate::language::Range { low: used, high: used }),
            };
            (used != *value).then(|| format!("{name} is {used}, not {value}, because {why}"))
        });
        let is_default = value.numbers(&parameters[index]) == parameters[index].default;
        overruled.or_else(|| self.unmet_prerequisite(name).filter(|_| !is_default))
    }

    fn idle_chaos(&self, line: u32, chaos: &Chaos) -> Option<String> {
        let is_excluded = |kind: &ChaosKind| {
            let mut faults = FAULTS.iter().filter(|fault| fault.kind == *kind);
            !chaos.beyond_model
                && chaos.kinds.contains(kind)
                && !faults.any(|fault| fault.is_tolerated(self.declaration(), &self.scenario))
        };
        let excluded = CHAOS.iter().filter(|(_, kind)| is_excluded(kind));
        let excluded: Vec<&str> = excluded.map(|(word, _)| *word).collect();
        if !excluded.is_empty() {
            return Some(format!(
                "chaos injects no {} faults, because they are outside the fault model of {}; add \
                 “beyond-model” to inject them anyway",
                excluded.join(" or "),
                self.declaration().title
            ));
        }
        let mut drawn = self.world.plan().at.iter().filter(|at| at.line == line);
        if let Some(last) = drawn.clone().skip(CHAOS_ACTIONS_MAX - 1).last() {
            return Some(format!(
                "chaos reaches its limit of {CHAOS_ACTIONS_MAX} actions, and injects no faults \
                 after {}",
                crate::run::seconds(last.time_us)
            ));
        }
        (!drawn.any(|at| at.action.fault().is_some())).then(|| {
            "chaos injects no fault in this run; raise the intensity or give it more time"
                .to_string()
        })
    }

    /// `never n1 term above 3` can never fail, because the term is never the text "above 3".
    fn comparison_in_words(&self, node: &NodeName, field: &str, value: &str) -> Option<String> {
        let (words, number) = value.rsplit_once(' ')?;
        let is_number = |text: &str| text.parse::<i64>().is_ok();
        if !words.starts_with(char::is_alphabetic) || !is_number(number) {
            return None;
        }
        let fields = self.inspect(&node.to_string())?;
        fields.iter().any(|(name, text)| name == field && is_number(text)).then(|| {
            format!("{field} is a number, so it is never “{value}”; compare with <, <=, > or >=")
        })
    }

    fn incomplete(&self, call: &OperationCall) -> Option<String> {
        if self.world.members.understands(call) {
            return None;
        }
        let operation = self.declaration().operations.iter().find(|it| it.name == call.name);
        let usage = operation.map_or_default(|operation| {
            let (usage, about) = operation.usage().unwrap_or((operation.name, operation.about));
            format!(". {usage}: {}", about.trim_end_matches('.'))
        });
        Some(format!("“{call}” is never sent, because an argument is missing or invalid{usage}"))
    }
}
