//! The completions that only a design has: its names, and the settings and metrics that fit them.

use crate::design::{Design, Metric, Part, PartKind, Setting, Subject, Verb};
use crate::language::cursor::Offer;
use crate::language::words::{ACTIONS, DESIGN_STATEMENTS, NOT_IN_DESIGNS, STATEMENTS};

/// Adds the words for an offer, and returns whether they replace those that other protocols have.
pub(crate) fn complete(design: &Design, offer: &Offer, add: &mut dyn FnMut(&str, &str)) -> bool {
    let mut parts = |fits: &dyn Fn(&Part) -> bool| {
        design.parts.iter().filter(|it| fits(it)).for_each(|it| add(&it.name, it.kind.noun()));
    };
    match offer {
        Offer::Statement | Offer::Action => {
            let is_action = *offer == Offer::Action;
            let tables = if is_action { [ACTIONS, &[]] } else { [DESIGN_STATEMENTS, STATEMENTS] };
            for keyword in tables.concat().iter().filter(|it| !NOT_IN_DESIGNS.contains(&it.word)) {
                add(keyword.word, &super::names::with_parts(keyword.usage, &[]));
            }
            if is_action {
                add("isolate", "isolate db");
            }
        }
        Offer::Selector | Offer::Node | Offer::Server => {
            parts(&|_| true);
            let instances = design.instances().into_iter().take(crate::design::INSTANCES_MAX);
            instances.for_each(|instance| add(&instance.name, "instance"));
        }
        Offer::Part(verb) => {
            let is_of_tables = |part: &Part| {
                part.kind == PartKind::Database && verb.is_some_and(Verb::needs_table)
            };
            parts(&|part| {
                verb.is_none_or(|verb| verb.applies_to(part.kind)) && !is_of_tables(part)
            });
            let tables = design
                .tables
                .iter()
                .filter(|_| verb.is_some_and(|it| it.applies_to(PartKind::Database)));
            tables.for_each(|table| add(&table.name, "table"));
        }
        Offer::Region => parts(&|part| part.kind == PartKind::Region),
        Offer::RequestType => {
            parts(&|part| part.kind == PartKind::Queue);
            design.types.iter().for_each(|name| add(name, "type of request"));
        }
        Offer::Verb => Verb::ALL.iter().for_each(|verb| add(verb.word(), verb.about())),
        Offer::CallSetting => settings(Setting::is_of_calls, add),
        Offer::Setting(name) if let Some(part) = design.part_named(name) => {
            settings(|setting| setting.applies_to(design.parts[part].kind), add);
        }
        Offer::Property => {
            parts(&|part| part.kind != PartKind::Region);
            design.sent_types().for_each(|id| add(&design.types[id], "type of request"));
            metrics(design, Subject::Whole, add);
        }
        Offer::Metric(name, is_call) => match design.part_named(name) {
            Some(part) if *is_call => metrics(design, Subject::Call(part, part), add),
            Some(part) => metrics(design, Subject::Part(part), add),
            None if name == "recent" => metrics(design, Subject::Whole, add),
            None if let Some(id) = design.type_named(name) => {
                metrics(design, Subject::Requests(id), add)
            }
            None => {}
        },
        _ => return false,
    }
    true
}

fn settings(fits: impl Fn(Setting) -> bool, add: &mut dyn FnMut(&str, &str)) {
    Setting::ALL.iter().filter(|it| fits(**it)).for_each(|it| add(it.word(), it.about()));
}

fn metrics(design: &Design, subject: Subject, add: &mut dyn FnMut(&str, &str)) {
    let own = Metric::ALL.iter().filter(|metric| design.measures(subject, **metric));
    own.for_each(|metric| add(metric.word(), metric.about()));
    add("recent", "Measures only the last second.");
}
