//! The tables for designs: steps, settings, metrics and limits.

use super::table::{code, plain, table};
use happens_before::design::{
    self, Design, Metric, Part, PartKind, Setting, Step, Subject, Unit, Verb,
};

/// The names of the tables with their headings.
pub const TABLES: [(&str, &str); 5] = [
    ("steps", "Steps"),
    ("part-settings", "Settings of parts"),
    ("call-settings", "Settings of calls"),
    ("metrics", "Metrics"),
    ("design-limits", "Limits of a design"),
];

/// All tables, each under its heading.
pub fn sections() -> String {
    let section = |(name, heading)| format!("## {heading}\n\n{}", named(name).unwrap_or_default());
    TABLES.map(section).join("\n")
}

/// The table of this name.
pub fn named(name: &str) -> Option<String> {
    let settings = |of_calls| Setting::ALL.iter().filter(move |it| it.is_of_calls() == of_calls);
    Some(match name {
        "steps" => {
            let row = |it: &Verb| [code(it.word()), plain(it.about()), kinds(|k| it.applies_to(k))];
            table(["Step", "Meaning", "Applies to"], Verb::ALL.iter().map(row))
        }
        "part-settings" => {
            let row = |&it: &Setting| {
                [code(it.word()), about(it), kinds(|k| it.applies_to(k)), values(it), defaults(it)]
            };
            table(["Setting", "Meaning", "Parts", "Values", "Default"], settings(false).map(row))
        }
        "call-settings" => {
            let row = |&it: &Setting| [code(it.word()), about(it), values(it), defaults(it)];
            table(["Setting", "Meaning", "Values", "Default"], settings(true).map(row))
        }
        "metrics" => {
            let row = |&it: &Metric| [code(it.word()), plain(it.about()), subjects(it)];
            table(["Metric", "Meaning", "Subjects"], Metric::ALL.iter().map(row))
        }
        "design-limits" => limits(),
        _ => return None,
    })
}

/// The kinds of part that fit, or the few that do not.
fn kinds(fits: impl Fn(PartKind) -> bool) -> String {
    let words = |wanted| -> Vec<&str> {
        PartKind::ALL.iter().filter(|it| fits(**it) == wanted).map(|it| it.word()).collect()
    };
    match words(false) {
        others if others.len() <= 3 => format!("all but {}", others.join(", ")),
        _ => words(true).join(", "),
    }
}

fn about(setting: Setting) -> String {
    plain(setting.about()) + if setting.is_live() { "" } else { " It cannot change during a run." }
}

fn value(setting: Setting, value: u64) -> String {
    code(&Design::default().setting_text(setting, value))
}

fn values(setting: Setting) -> String {
    let (least, most) = setting.range();
    match setting.unit() {
        Unit::Choice(words) => words.iter().map(|it| code(it)).collect::<Vec<_>>().join(", "),
        Unit::Region => "a region".into(),
        unit => format!("{} to {}", unit.text(least), unit.text(most)),
    }
}

/// The usual default, and then its exceptions.
fn defaults(setting: Setting) -> String {
    let usual = setting.default_for(PartKind::Service);
    let mut all = vec![value(setting, usual)];
    for &kind in PartKind::ALL {
        let own = setting.default_for(kind);
        if setting.applies_to(kind) && own != usual {
            let from = if setting.is_of_calls() { "from " } else { "" };
            all.push(format!("{from}{} {}", kind.word(), value(setting, own)));
        }
        let as_callee = setting.default_for_call(PartKind::Service, kind);
        if as_callee != usual {
            all.push(format!("to {} {}", kind.word(), value(setting, as_callee)));
        }
    }
    all.join("; ")
}

fn subjects(metric: Metric) -> String {
    let measures = |kind, subject| {
        let mut design = Design::default();
        design.parts.push(Part::new("", kind));
        design.measures(subject, metric)
    };
    let parts = kinds(|kind| measures(kind, Subject::Part(0)));
    match [Subject::Whole, Subject::Call(0, 0)].map(|it| measures(PartKind::Service, it)) {
        [_, true] => "any".into(),
        [true, _] if parts.is_empty() => "the whole system".into(),
        [true, _] => format!("the whole system; {parts}"),
        _ => parts,
    }
}

fn limits() -> String {
    let rows = [
        ("Parts, including regions", design::PARTS_MAX),
        (
            "Instances, including users, replicas, controllers and those that may be added later",
            design::INSTANCES_MAX,
        ),
        ("Tables", design::TABLES_MAX),
        ("Characters in a name", design::NAME_CHARS_MAX),
        ("Types of request, including one for each queue", design::TYPES_MAX),
        ("`request` lines", design::ROUTES_MAX),
        ("`on` lines", design::HANDLERS_MAX),
        ("Steps or hops in one line", design::STEPS_MAX),
        ("The number after `times`", Step::TIMES_MAX as usize),
        ("Calls that one request leads to, without retries", design::FAN_OUT_MAX as usize),
        ("Calls of one request that are nested in each other", design::DEPTH_MAX),
        ("Pairs of instances in one link of a fault, such as `cut eu--us`", design::LINKS_MAX),
    ];
    table(["What", "Maximum"], rows.map(|(what, most)| [what.into(), most.to_string()]))
}
