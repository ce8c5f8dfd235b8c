//! Carries one design's load and faults over to another, and notes what cannot be carried over.

use crate::design::answers::change::Change;
use crate::design::answers::goals::{self, Varied};
use crate::design::answers::report::{list, listing};
use crate::design::answers::source::{Role, Source};
use crate::design::edit::{counterparts, retargeted, with_names};
use crate::design::{Design, Part, PartKind, Setting, Unit};
use crate::language::{Draft, parse};
use crate::protocols::DECLARATIONS;
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// The settings of users that make up the load. Their timeouts and retries belong to the design.
const LOAD: &[Setting] = {
    use Setting::*;
    &[Rate, Load, UserCount, ThinkTime, Arrivals, Ramp, Keys, Popularity, ReadBack]
};

/// Two scenarios with the same load, faults and goals, as far as that is possible.
pub struct Carried {
    pub drafts: [Draft; 2],
    /// What could not be carried over.
    pub gaps: Vec<String>,
    pub notes: Vec<String>,
}

struct Carrier<'a> {
    sources: [&'a Source; 2],
    names: [&'a str; 2],
    /// The second design's names for the first one's users and instances.
    renamed: Vec<(String, String)>,
    carried: Carried,
}

pub fn carry(sources: [&Source; 2], names: [&str; 2]) -> Carried {
    let mut drafts = sources.map(|source| source.draft(&[Role::Design]));
    for line in sources[0].lines(Role::Conditions) {
        drafts.iter_mut().for_each(|draft| draft.put(&line.text));
    }
    let method = format!(
        "Unless stated otherwise, both runs have the load, faults, network, length and seed ({}) \
         of {}. A small difference can be chance.",
        sources[0].seed, names[0]
    );
    let carried = Carried { drafts, gaps: Vec::new(), notes: alloc::vec![method] };
    let mut carrier = Carrier { sources, names, renamed: Vec::new(), carried };
    carrier.load();
    carrier.events();
    carrier.goals();
    carrier.carried
}

impl Carrier<'_> {
    /// Pairs the users parts by name, and the remaining ones in order.
    fn load(&mut self) {
        let [first, second] = self.sources.map(|it| Vec::from_iter(it.parts(PartKind::Users)));
        let mut spare = second.iter().filter(|it| first.iter().all(|own| own.name != it.name));
        for from in &first {
            let Some(to) = second.iter().find(|it| it.name == from.name).or_else(|| spare.next())
            else {
                self.note_extra_users(0, from);
                continue;
            };
            self.renamed.push((from.name.clone(), to.name.clone()));
            for &setting in LOAD.iter().filter(|it| from.get(**it) != to.get(**it)) {
                let second = &self.sources[1].design;
                let Some(id) = second.part_named(&to.name) else { continue };
                if !self.edit_second(Change::default().set(
                    second,
                    id,
                    None,
                    setting,
                    from.get(setting),
                )) {
                    let value = self.sources[0].design.setting_text(setting, from.get(setting));
                    self.carried.gaps.push(format!(
                        "The load differs: “set {} {} {value}” does not apply to {}.",
                        to.name,
                        setting.word(),
                        self.names[1]
                    ));
                }
            }
            self.mix(from, to);
        }
        spare.for_each(|users| self.note_extra_users(1, users));
    }

    /// Returns whether the change is possible.
    fn edit_second(&mut self, change: Change) -> bool {
        let edited = change.applied(&self.carried.drafts[1], &self.sources[1].design);
        edited.map(|draft| self.carried.drafts[1] = draft).is_ok()
    }

    fn note_extra_users(&mut self, side: usize, users: &Part) {
        let (design, users) = (self.names[side], &users.name);
        self.carried.gaps.push(format!("The load differs: only {design} has the users “{users}”."));
    }

    fn mix(&mut self, from: &Part, to: &Part) {
        let (wanted, own) =
            (mix_of(&self.sources[0].design, from), mix_of(&self.sources[1].design, to));
        let shares_ppm =
            Vec::from_iter(wanted.iter().map(|(name, ppm)| (String::from(*name), *ppm)));
        let is_same = wanted == own
            || wanted.keys().eq(own.keys())
                && self.edit_second(Change::default().mix(to, shares_ppm));
        if !is_same {
            let [wanted, own] = [wanted, own].map(|mix| {
                let share =
                    |(name, ppm): (&&str, &u64)| format!("{} {name}", Unit::Share.text(*ppm));
                list(&Vec::from_iter(mix.iter().map(share)))
            });
            let [first, second] = self.names;
            self.carried.gaps.push(format!(
                "The types of request differ, so each design keeps its own mix: {wanted} in \
                 {first}, and {own} in {second}."
            ));
        }
    }

    fn events(&mut self) {
        let [own, replaced] = self
            .sources
            .map(|it| Vec::from_iter(it.lines(Role::Event).map(|line| line.text.clone())));
        let translated = self.match_machines(&own);
        let refused = refused(&self.carried.drafts[1], &translated);
        let Carried { drafts, gaps, notes } = &mut self.carried;
        for index in (0..own.len()).filter(|index| !refused.contains(index)) {
            drafts[0].put(&own[index]);
            drafts[1].put(&translated[index]);
        }
        let second = self.names[1];
        let why = format!("These lines do not apply to {second}, so both runs leave them out");
        gaps.extend(listing(&why, &Vec::from_iter(refused.iter().map(|index| &own[*index]))));
        let dropped = Vec::from_iter(replaced.iter().filter(|line| !translated.contains(line)));
        notes.extend(listing(&format!("These lines of {second} are left out"), &dropped));
    }

    /// A fault of one machine hits one machine, however many the part has in the second design.
    fn match_machines(&mut self, events: &[String]) -> Vec<String> {
        let counterparts = counterparts(&self.sources[0].design, &self.sources[1].design);
        let second = self.names[1];
        for pair @ (own, other) in &counterparts {
            if events.iter().any(|line| retargeted(line, core::slice::from_ref(pair)) != *line) {
                self.carried.notes.push(format!(
                    "In {second}, the faults of {own} hit one machine too: {other}."
                ));
            }
        }
        // A link to an instance is a link to the whole part where that has no others.
        let is_part = |name: &String| self.sources[1].design.part_named(name).is_some();
        let merged = counterparts.iter().filter(|(_, other)| is_part(other));
        self.renamed.extend(merged.cloned());
        events
            .iter()
            .map(|line| with_names(&retargeted(line, &counterparts), &self.renamed))
            .collect()
    }

    /// Each design is judged by the goals of both, except those about parts that it lacks.
    fn goals(&mut self) {
        let goals = goals::choose(&self.sources, Varied::Design, &mut self.carried.notes);
        let goals = Vec::from_iter(goals.into_iter().map(|goal| goal.line));
        for draft in &mut self.carried.drafts {
            let refused = refused(draft, &goals);
            let accepted = goals.iter().enumerate().filter(|(index, _)| !refused.contains(index));
            accepted.for_each(|(_, goal)| draft.put(goal));
        }
    }
}

/// The share of each type of request, in parts per million.
fn mix_of<'a>(design: &'a Design, users: &Part) -> BTreeMap<&'a str, u64> {
    let routes = design.routes.iter().filter(|route| design.parts[route.users].name == users.name);
    routes.map(|it| (&*design.types[it.request_type], it.share_ppm)).collect()
}

/// The indexes of the lines that would be errors in this scenario.
fn refused(draft: &Draft, lines: &[String]) -> BTreeSet<usize> {
    let head = draft.to_string();
    let first = head.lines().count() + 1;
    let mut refused = BTreeSet::new();
    // Some errors are only found once the others are gone.
    loop {
        let kept = lines.iter().enumerate();
        let kept = kept.map(|(index, line)| if refused.contains(&index) { "" } else { &**line });
        let text = head.clone() + &Vec::from_iter(kept).join("\n");
        let errors = parse(&text, DECLARATIONS).err().unwrap_or_default();
        let before = refused.len();
        let indexes = errors.iter().filter_map(|it| (it.line as usize).checked_sub(first));
        refused.extend(indexes.filter(|index| *index < lines.len()));
        if refused.len() == before {
            return refused;
        }
    }
}
