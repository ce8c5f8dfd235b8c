//! Determines what a history is checked against, from the options and from the history itself.

use crate::files::Part;
use crate::formats::{self, Event, Format, Order, Origin, Reading, Unit, Unreadable};
use crate::models::{
    Consistency, Model, Question, Subject, Workload, keyed_steps, lacks_invocations,
};
use crate::report::{Options, Rules};
use crate::value::Value;
use happens_before_consistency::linear::Budget;

/// The files of a history, before parsing.
#[derive(Clone, Copy, Default)]
pub struct Source<'a> {
    pub parts: &'a [Part<'a>],
    pub rules: Rules,
    pub order: Order,
    /// Whether the file's name says that it holds the operations of only one client.
    pub is_one_client: bool,
    /// The start of the log of the same test run.
    pub test_log: Option<&'a str>,
}

/// The parameters of a check, with all defaults and guesses filled in.
pub struct Asked {
    pub format: Format,
    pub subject: Subject,
    pub consistency: Consistency,
    pub init: Value,
    pub is_init_given: bool,
    /// Whether the history has only completions, and so says nothing about real time.
    pub lacks_invocations: bool,
    pub budget: Budget,
    pub rules: Rules,
    /// Whether events are identified by line number or by record index.
    pub unit: Unit,
    pub origin: Origin,
    /// The assumptions made about the history, one phrase each.
    pub assumed: Vec<String>,
}

impl Asked {
    /// Reads a history, and guesses any options that were not given.
    pub fn of(source: &Source, options: &Options) -> Result<(Asked, Reading), Unreadable> {
        let mut texts = source.parts.iter().map(|part| part.text);
        let text = texts.find(|text| !text.trim().is_empty()).unwrap_or_default();
        let format = options.format.unwrap_or_else(|| Format::guess(text));
        let mut reading = formats::read_parts(source.parts, format, source.order)
            .map_err(|wrong| suggest_causal(wrong, text))?;
        let origin = std::mem::take(&mut reading.origin);
        let (origin, rules) =
            (Origin { is_one_client: source.is_one_client, ..origin }, source.rules);
        let events = &reading.events;

        let given = options.model.map(Subject::Model).or(rules.workload.map(Subject::Workload));
        let subject = given.map_or_else(|| guess(events, &origin), Ok)?;
        let of_test = origin.consistency.or(source.test_log.and_then(formats::asked_consistency));
        let of_test = of_test.filter(|it| subject.knows(*it) && options.consistency.is_none());
        let consistency = options.consistency.or(of_test).unwrap_or_else(|| subject.usual(events));
        let init = start(options.init.as_deref(), subject, events);
        check_options(subject, consistency, &init).map_err(|it| Unreadable::new(1, it))?;
        let ignored = ignored_options(options, subject, consistency, &init, events);
        let init = if subject.has_start() { init } else { Value::Nil };

        let guessed = |given: bool| if given { "" } else { " (guessed)" };
        let by =
            of_test.map_or(guessed(options.consistency.is_some()), |_| " (as in the test's log)");
        let mut assumed = vec![
            format!("format {}{}", format.name(), guessed(options.format.is_some())),
            format!("model {}{}", subject.name(), guessed(given.is_some())),
            format!("consistency {}{by}", consistency.name()),
        ];
        let is_init_given = options.init.is_some();
        if subject.has_start() && (subject != Subject::Model(Model::Bank) || is_init_given) {
            assumed.push(format!("initial value {init}{}", guessed(is_init_given)));
        }
        assumed.extend(ignored);
        if rules.allow_negative_balances && subject != Subject::Model(Model::Bank) {
            assumed.push(format!(
                "--allow-negative-balances{IS_IGNORED}{} has no balances",
                subject.name()
            ));
        }
        assumed.extend(origin.inversion.map(|it| it.assumed()));
        assumed.append(&mut reading.assumed);
        let Options { steps, bytes, explanation_steps, .. } = *options;
        let (budget, unit) = (Budget { steps, bytes, explanation_steps }, reading.unit());
        let asked = Asked {
            format,
            subject,
            consistency,
            init,
            is_init_given,
            lacks_invocations: lacks_invocations(&reading.events),
            budget,
            rules,
            unit,
            origin,
            assumed,
        };
        Ok((asked, reading))
    }

    /// The parameters for the checker of `model`.
    pub fn question(&self, model: Model) -> Question<'_> {
        let Asked { format, consistency, ref init, budget, rules, ref origin, .. } = *self;
        Question { format, model, consistency, init, budget, rules, origin }
    }
}

/// Adds a hint to a parse error if the text looks like a log with vector clocks.
fn suggest_causal(mut wrong: Unreadable, text: &str) -> Unreadable {
    if crate::causal::has_clocks(text) {
        wrong
            .reason
            .push_str("; this looks like a log with vector clocks, so try the causal command");
    }
    wrong
}

fn guess(events: &[Event], origin: &Origin) -> Result<Subject, Unreadable> {
    let workload = origin.workload.or_else(|| Workload::guess(events)).map(Subject::Workload);
    let model = || Model::guess_from(events, origin.is_maelstrom).map(Subject::Model);
    workload.or_else(model).ok_or_else(|| {
        let (line, function) = events.first().map_or((1, ""), |it| (it.place.line, &it.function));
        let reason =
            format!("no model has an operation called {function}; choose a model with --model");
        Unreadable::new(line, reason)
    })
}

/// Rejects an unsupported consistency model or an invalid initial value.
fn check_options(subject: Subject, consistency: Consistency, init: &Value) -> Result<(), String> {
    let (name, asked) = (subject.name(), consistency.name());
    if !subject.knows(consistency) {
        let known = Consistency::all().filter(|it| subject.knows(*it)).map(Consistency::name);
        let known = known.collect::<Vec<_>>().join(", ");
        return Err(format!("{name} cannot be checked for {asked}; choose from {known}"));
    }
    let is_amount = matches!(subject, Subject::Model(Model::Bank | Model::Counter));
    if is_amount && !matches!(init, Value::Nil | Value::Int(_)) {
        return Err(format!("--init must be an integer for {name}, but is {init}"));
    }
    Ok(())
}

/// What stands between a flag and the reason in the note that it has no effect.
pub const IS_IGNORED: &str = " is ignored, because ";

/// A phrase for each option that cannot affect the verdict on this history.
fn ignored_options(
    options: &Options,
    subject: Subject,
    consistency: Consistency,
    init: &Value,
    events: &[Event],
) -> Vec<String> {
    let (name, asked) = (subject.name(), consistency.name());
    let mut ignored = Vec::new();
    if *init != Value::Nil && !subject.has_start() {
        ignored.push(format!("--init{IS_IGNORED}{name} has no initial value to set"));
    }
    let has_key = |it: &Event| it.key.is_some() || keyed_steps(&it.value).is_some();
    let is_whole = matches!(consistency, Consistency::Isolation(_) | Consistency::Views(_))
        || subject == Subject::Workload(Workload::Etcd)
        || subject == Subject::Model(Model::MultiRegister) && !events.iter().any(has_key);
    let is_counted = consistency == Consistency::Tally || subject == Subject::Model(Model::SetFull);
    if options.every_key && is_whole {
        ignored.push(format!("--every-key{IS_IGNORED}{name} is checked for {asked} as a whole"));
    } else if options.every_key && is_counted {
        ignored.push(format!("--every-key{IS_IGNORED}the check of {name} never stops early"));
    }
    ignored
}

/// The initial value of the object, parsed as EDN. A bare word is a string, unless it occurs in the
/// history as a keyword or symbol.
fn start(given: Option<&str>, subject: Subject, events: &[Event]) -> Value {
    let Some(given) = given else {
        return match subject {
            Subject::Model(Model::Kv) => Value::Text(String::new()),
            Subject::Model(Model::Counter) => Value::Int(0),
            _ => Value::Nil,
        };
    };
    let occurs = |value: &Value| events.iter().any(|it| it.value.any(&mut |it| it == value));
    let text = Value::Text(given.to_string());
    match formats::whole_value(given) {
        Some(Value::Symbol(word)) if word == "null" && !occurs(&text) => Value::Nil,
        Some(Value::Symbol(word)) => {
            let kinds = [text.clone(), Value::Keyword(word.clone()), Value::Symbol(word)];
            kinds.into_iter().find(occurs).unwrap_or(text)
        }
        // JSON's 1.0 was read as 1.
        Some(Value::Number(number)) if !occurs(&Value::Number(number.clone())) => {
            number.strip_suffix(".0").map_or(Value::Number(number.clone()), Value::integer)
        }
        Some(value) => value,
        None => text,
    }
}
