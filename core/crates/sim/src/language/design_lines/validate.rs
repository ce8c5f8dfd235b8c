//! Validates a design as a whole, and then what the other lines say about it.

use super::Mistake;
use super::build::{Built, build};
use super::names::{Target, suggest_name};
use crate::design::{Call, INSTANCES_MAX, LINKS_MAX, Roster, Setting};
use crate::language::cursor::Mention;
use crate::language::diagnose::{Diagnostic, Location};
use crate::language::validate::Line;
use crate::language::words::{STATEMENTS, usage_of};
use crate::language::{Kind, NodeName};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// A design without errors, against which faults and expectations are validated.
pub(crate) struct Checked {
    pub roster: Roster,
    calls: Vec<Call>,
}

/// Validates the design in a scenario's lines. It stops at the first stage that finds errors, so
/// that one mistake is not reported many times. There may be none to add to the syntax errors.
pub(crate) fn validate(lines: &[Line]) -> Result<Checked, Vec<Diagnostic>> {
    let broken: Vec<&str> = lines.iter().filter_map(|line| line.unparsed.as_deref()).collect();
    let may_be_part =
        |word: &&str| usage_of(STATEMENTS, word).is_empty() && !["request", "on"].contains(word);
    if broken.iter().any(may_be_part) {
        return Err(Vec::new());
    }
    let built = build(&lines.iter().map(|line| &line.statement.kind).collect::<Vec<_>>());
    if !built.errors.is_empty() || broken.iter().any(|it| ["request", "on", "set"].contains(it)) {
        return Err(built.errors);
    }
    let mut errors = built.wiring_errors();
    if errors.is_empty() && built.routes.is_empty() {
        let is_protocol = |line: &Line| matches!(line.statement.kind, Kind::Protocol(_));
        let index = lines.iter().position(is_protocol).unwrap_or(0);
        let hint = "Begin with three lines: “part shoppers users”, “part app service” and \
                    “request shoppers view -> app”.";
        let mistake = Mistake::new(lines[index].head, "this design has no requests.", hint);
        errors.push(mistake.on(index as u32 + 1));
    }
    match built.roster() {
        Ok(roster) if errors.is_empty() => return Ok(Checked::new(roster)),
        result => errors.extend(result.err()),
    }
    Err(errors)
}

impl Built<'_> {
    /// The design's nodes, unless there are too many or two have the same name.
    fn roster(&self) -> Result<Roster, Diagnostic> {
        let instances = self.design.instances();
        let largest = instances.chunk_by(|a, b| a.part == b.part).max_by_key(|nodes| nodes.len());
        if let Some(nodes) = largest.filter(|_| instances.len() > INSTANCES_MAX) {
            let ((number, name), count) = (self.parts[nodes[0].part], instances.len());
            let message =
                format!("this design has {count} instances; the limit is {INSTANCES_MAX}.");
            let hint = format!(
                "{name} has the most: {}. Use fewer instances with more workers each.",
                nodes.len()
            );
            return Err(name.mistake(message, hint).on(number));
        }
        let roster = Roster::new(self.design.clone());
        let Some([(text, one), (_, other)]) = roster.clash() else { return Ok(roster) };
        let ((_, first), (number, second)) =
            (self.parts[one.min(other)], self.parts[one.max(other)]);
        let message = format!("“{text}” could refer to either {first} or {second}.");
        let hint = "Rename one of them. Instances get names such as app-2 and db-replica.";
        Err(second.mistake(message, hint).on(number))
    }
}

impl Checked {
    pub(crate) fn new(roster: Roster) -> Checked {
        Checked { calls: roster.design().calls(), roster }
    }

    /// The error in a mention of the design, if there is one.
    pub(crate) fn error_in(
        &self,
        mention: &Mention,
        line: u32,
        location: Location,
    ) -> Option<Diagnostic> {
        let design = self.roster.design();
        let here = |(message, hint): (String, String)| Mistake::new(location, message, hint);
        let mistake = match mention {
            Mention::Assignment(it) => {
                it.resolve(design).err().or_else(|| self.missing_call(&it.target))
            }
            Mention::Threshold(it) => {
                it.resolve(design).err().or_else(|| self.missing_call(it.target.as_ref()?))
            }
            Mention::DesignNode(word) => self.unknown_node(word).map(here),
            Mention::OneNode(name) => self.group(&name.to_string()).map(here),
            Mention::Link(from, to) => self.too_many_links(from, to).map(here),
            _ => None,
        };
        mistake.map(|mistake| mistake.on(line))
    }

    /// The hint for an unknown parameter that is a part without a setting, or the reverse.
    pub(crate) fn parameter_hint(&self, word: &str) -> Option<String> {
        let design = self.roster.design();
        if design.part_named(word).is_some() {
            return Some(format!("{word} is a part. Write: set {word} SETTING VALUE"));
        }
        let setting = Setting::named(word)?;
        let part = design.parts.iter().find(|part| setting.applies_to(part.kind));
        Some(format!("Name the part: set {} {word} VALUE", part.map_or("PART", |it| &it.name)))
    }

    fn missing_call(&self, target: &Target) -> Option<Mistake> {
        let (design, callee) = (self.roster.design(), target.callee.as_ref()?);
        let from = design.part_named(&target.part.text)?;
        let own = self.calls.iter().filter(|call| call.from == from);
        let callees: Vec<&str> = own.map(|call| design.parts[call.to].name.as_str()).collect();
        let hint = match callees[..] {
            _ if callees.contains(&callee.text.as_str()) => return None,
            [] => "It calls no other part.".into(),
            _ => format!("It calls {}.", callees.join(", ")),
        };
        let message = format!("{} does not call {callee}.", target.part);
        Some(Mistake::new(target.location(), message, hint))
    }

    fn unknown_node(&self, word: &str) -> Option<(String, String)> {
        if self.roster.id_of(word).is_some() {
            return None;
        }
        let parts = &self.roster.design().parts;
        let instances = self.roster.instances().iter();
        let related = instances
            .filter(|it| word.starts_with(&parts[it.part].name) && it.name != parts[it.part].name);
        let related: Vec<&str> = related.map(|it| it.name.as_str()).collect();
        let hint = match related.is_empty() {
            true => suggest_name(word, &parts.iter().map(|it| &*it.name).collect::<Vec<_>>()),
            false => format!("Choose from: {}.", related.join(", ")),
        };
        Some((format!("there is no part, region or instance called “{word}”."), hint))
    }

    /// The error if a name that must stand for one node is that of a group.
    fn group(&self, name: &str) -> Option<(String, String)> {
        let instances = self.roster.instances();
        let id = self.roster.id_of(name).filter(|id| id.index() >= instances.len())?;
        let nodes = self.roster.nodes_of(name);
        let names: Vec<&str> = nodes.iter().map(|id| instances[id.index()].name.as_str()).collect();
        let message = format!("this needs one instance, not all of {}.", self.roster.entry(id).0);
        Some((message, suggest_name("", &names)))
    }

    fn too_many_links(&self, from: &NodeName, to: &NodeName) -> Option<(String, String)> {
        let links = [from, to]
            .map(|it| self.roster.nodes_of(&it.to_string()).len())
            .iter()
            .product::<usize>();
        let message = format!("this stands for {links} links; the limit is {LINKS_MAX}.");
        let hint = "Name smaller parts, or use isolate, partition or a region's latency.";
        (links > LINKS_MAX).then(|| (message, hint.into()))
    }
}
