//! Validates the parsed lines against the protocol's declaration and against each other. It finds
//! errors such as an unknown parameter, a node that does not exist or a seed that is set twice.
//! Syntax errors are the parser's job.

use super::comparison::MESSAGES;
use super::cursor::Mention;
use super::design_lines::{self as design, Checked};
use super::diagnose::{Diagnostic, Location, nearest, suggest};
use super::protocol_line::{DEFAULT_NODES, default_nodes, resolve_protocol, suggest_protocol};
use super::tree::*;
use super::words::{self, LINEARIZABLE, TRAITOR};
use crate::declare::{Argument, CommandArgument, Declaration, NodeKind, WORLD_EVENTS};
use crate::measure::Measure;
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// The highest number that a client can have.
pub(crate) const CLIENTS_MAX: u16 = 100;

/// Validation stops after this many errors.
const ERRORS_MAX: usize = 1_000;

/// A parsed line, with what validation needs to know about it.
pub(crate) struct Line {
    pub statement: Statement,
    /// The location of its first word.
    pub head: Location,
    pub mentions: Vec<(Location, Mention)>,
    /// If the line has a syntax error, its first word. Other lines are then not blamed for the
    /// absence of what this line would have declared.
    pub unparsed: Option<String>,
}

impl Line {
    pub(crate) fn unparsed(source: &str) -> Line {
        let first = source.split_whitespace().next().unwrap_or("").trim_end_matches(':');
        Line {
            statement: Statement { kind: Kind::Blank, comment: None },
            head: Location { column: 1, length: 1 },
            mentions: Vec::new(),
            unparsed: Some(first.to_string()),
        }
    }
}

/// What mentions are validated against. Validation that needs a field is skipped if it is `None`.
pub(crate) struct Context<'a> {
    pub protocol: Option<&'a Declaration>,
    pub nodes: Option<u16>,
    pub clients: Option<Vec<NodeName>>,
    pub services: Vec<NodeName>,
    pub design: Option<Checked>,
}

/// Finds the errors in a scenario other than syntax errors. Returns its design, if it has a valid
/// one.
pub(crate) fn scenario(
    lines: &[Line],
    declaration: Option<&Declaration>,
    protocols: &[&Declaration],
    errors: &mut Vec<Diagnostic>,
) -> Option<Checked> {
    let syntax_errors = errors.len();
    validate_unique_settings(lines, errors);
    let is_design = declaration.is_some_and(Declaration::runs_designs);
    let design = (is_design && errors.len() == syntax_errors).then(|| design::validate(lines));
    let design = design.and_then(|it| it.map_err(|found| errors.extend(found)).ok());
    let has_syntax_error = |word: &str| lines.iter().any(|l| l.unparsed.as_deref() == Some(word));
    let numbered = || (1u32..).zip(lines);
    let has_protocol = lines.iter().any(|it| matches!(it.statement.kind, Kind::Protocol(_)));
    if !has_protocol && !has_syntax_error("protocol") {
        let location = Location { column: 1, length: 1 };
        let hint = match protocols {
            [only] => format!("Add a line: protocol {}.", only.name),
            _ => format!("Add a line: protocol NAME. {}", suggest_protocol("", protocols)),
        };
        errors.push(Diagnostic::new(1, location, "this scenario does not name a protocol.", hint));
    }
    let nodes = lines.iter().find_map(|line| match line.statement.kind {
        Kind::Nodes(nodes) => Some(nodes),
        _ => None,
    });
    let nodes = nodes.unwrap_or(declaration.map_or(DEFAULT_NODES, default_nodes));
    let clients = lines.iter().filter_map(|line| match line.statement.kind {
        Kind::Client { name, .. } => Some(name),
        _ => None,
    });
    let generated = declaration.into_iter().flat_map(|declaration| {
        let kinds = lines.iter().map(|line| &line.statement.kind);
        super::program::generated_clients(declaration, nodes, kinds)
    });
    let clients = clients.chain(generated).map(NodeName::from);
    let context = Context {
        protocol: declaration,
        design,
        nodes: if has_syntax_error("nodes") { None } else { Some(nodes) },
        clients: if has_syntax_error("client") { None } else { Some(clients.collect()) },
        services: declaration.map_or_default(|declaration| {
            super::services::names(declaration, lines.iter().map(|line| &line.statement.kind))
        }),
    };
    validate_questions(lines, errors);
    errors.extend(super::module::validate(lines));
    for (number, line) in numbered() {
        errors.extend(declaration.and_then(|it| super::program::validate(it, number, line)));
        for (location, mention) in &line.mentions {
            let found = match mention {
                Mention::Protocol(name) if resolve_protocol(name, protocols).is_none() => {
                    let message = format!("unknown protocol “{name}”.");
                    Some(Diagnostic::new(
                        number,
                        *location,
                        message,
                        suggest_protocol(name, protocols),
                    ))
                }
                mention => validate_mention(mention, &context, number, *location),
            };
            errors.extend(found);
            if errors.len() >= syntax_errors + ERRORS_MAX {
                return None;
            }
        }
    }
    context.design
}

/// If a scenario may have this setting only once, its description, worded to follow "line 3 already
/// sets".
pub(crate) fn unique_setting(kind: &Kind) -> Option<String> {
    let of_link = |what: &str, link: &Option<Link>| match link {
        Some(link) => format!("the {what} of {link}"),
        None => format!("the {what}"),
    };
    match kind {
        Kind::Title(_) => Some("the title".to_string()),
        Kind::Protocol(_) => Some("the protocol".to_string()),
        Kind::Nodes(_) => Some("the number of nodes".to_string()),
        Kind::Seed(_) => Some("the seed".to_string()),
        Kind::Network { link, setting } => {
            let what = match setting {
                LinkSetting::Latency(..) => "latency",
                LinkSetting::Loss(_) => "loss",
                LinkSetting::Duplicate(_) => "duplication",
                LinkSetting::Reorder(_) => "reordering",
                LinkSetting::Bandwidth(_) => "bandwidth",
                LinkSetting::Fifo(_) => "delivery order",
            };
            Some(of_link(what, link))
        }
        Kind::Chaos(_) => Some("the chaos options".to_string()),
        Kind::Disk(_) => Some("the disk's sync time".to_string()),
        Kind::Timing(_) => Some("the timing model".to_string()),
        Kind::Failures(_) => Some("the failure model".to_string()),
        Kind::Set { node: None, name, .. } => Some(name.clone()),
        Kind::Set { node: Some(node), name, .. } => Some(format!("{node} {name}")),
        Kind::Design(line) => Some(line.unique_setting()),
        Kind::Module(_) => Some("the module".to_string()),
        Kind::Client { name, .. } => Some(format!("up {name}")),
        Kind::Log { node, .. } => Some(format!("the log of {node}")),
        Kind::End(_) => Some("the end time".to_string()),
        _ => None,
    }
}

fn validate_unique_settings(lines: &[Line], errors: &mut Vec<Diagnostic>) {
    let mut seen = BTreeMap::new();
    for (number, line) in (1u32..).zip(lines) {
        let Some(what) = unique_setting(&line.statement.kind) else { continue };
        match seen.get(&what) {
            Some(first) => {
                let message = format!("line {first} already sets {what}.");
                errors.push(Diagnostic::new(number, line.head, message, "Remove one of the two."));
            }
            None => _ = seen.insert(what, number),
        }
    }
}

/// Checks that each `bears out` names an answer to an earlier question, and that each question has
/// an answer that some caption confirms.
fn validate_questions(lines: &[Line], errors: &mut Vec<Diagnostic>) {
    let mentions = || {
        let numbered = (1u32..).zip(lines);
        numbered.flat_map(|(number, line)| {
            line.mentions.iter().map(move |(location, mention)| (number, *location, mention))
        })
    };
    let confirmed = mentions().filter_map(|(_, _, mention)| match mention {
        Mention::BearsOut(answer) => Some(answer),
        _ => None,
    });
    let confirmed: Vec<&String> = confirmed.collect();
    let is_confirmed =
        |answers: &[String]| answers.iter().any(|answer| confirmed.contains(&answer));
    let mut asked: Vec<&str> = Vec::new();
    for (number, location, mention) in mentions() {
        match mention {
            Mention::Question(answers) => {
                asked.extend(answers.iter().map(String::as_str));
                if !is_confirmed(answers) {
                    let first = answers.first().map_or_default(String::as_str);
                    let hint =
                        format!("For example: when leader say \"...\" bears out \"{first}\"");
                    let message = "no caption confirms an answer to this question.";
                    errors.push(Diagnostic::new(number, location, message, hint));
                }
            }
            Mention::BearsOut(answer) if !asked.contains(&answer.as_str()) => {
                let latest = &asked[asked.len().saturating_sub(30)..];
                let message = format!("no question above has the answer “{answer}”.");
                errors.push(Diagnostic::new(number, location, message, suggest(answer, latest)));
            }
            _ => {}
        }
    }
}

/// Validates one mention.
pub(crate) fn validate_mention(
    mention: &Mention,
    context: &Context,
    line: u32,
    location: Location,
) -> Option<Diagnostic> {
    let declaration = context.protocol?;
    match mention {
        Mention::Node(name) | Mention::Server(name) | Mention::Client(name) => {
            validate_node(mention, name, context, line, location)
        }
        Mention::Bug(bug) if declaration.bugs.iter().any(|it| it.name == bug && it.rule == 0) => {
            let message =
                format!("the bug “{bug}” is declared with rule 0, so it switches nothing off.");
            let hint = "`Bug::rule` is a bit mask, not an index: use 1 << 0, 1 << 1, and so on.";
            Some(Diagnostic::new(line, location, message, hint))
        }
        Mention::Bug(bug) => {
            let known = declaration.bugs.iter().map(|bug| bug.name);
            unknown("bug", bug, known, line, location)
        }
        Mention::Nodes(nodes) => nodes_in_range(declaration, *nodes, line, location),
        Mention::Parameter(name) => {
            let known = declaration.parameters.iter().map(|parameter| parameter.name);
            let mut error = unknown("parameter", name, known, line, location)?;
            let usage = words::usage_of(words::STATEMENTS, name);
            if !usage.is_empty() && !error.hint.starts_with("Did you mean") {
                error.hint = format!("Write it without set. For example: {usage}");
            }
            if let Some(hint) = context.design.as_ref().and_then(|it| it.parameter_hint(name)) {
                error.hint = hint;
            }
            Some(error)
        }
        Mention::LiveParameter(name) if !declaration.is_live(name) => {
            declaration.parameters.iter().find(|parameter| parameter.name == name)?;
            let message = format!("{name} cannot change during a run.");
            let hint = format!("Set it on a line of its own: set {name} VALUE");
            Some(Diagnostic::new(line, location, message, hint))
        }
        Mention::Setting(name, value) => {
            let parameter = declaration.parameters.iter().find(|p| p.name == name)?;
            super::setting::validate(parameter, value, line, location)
        }
        Mention::Event(name) => {
            let events = declaration.events.iter().chain(WORLD_EVENTS);
            unknown("event", name, events.map(|event| event.name), line, location)
        }
        Mention::Message(kind) => {
            let known = declaration.messages.iter().map(|message| message.name);
            unknown("message", kind, known, line, location)
        }
        Mention::Command(call) => validate_command(declaration, call, line, location),
        Mention::Operation(call) => validate_operation(declaration, call, line, location),
        Mention::Check(name) => validate_check(declaration, name, line, location),
        Mention::NewClient(name) => validate_new_client(declaration, *name, line, location),
        Mention::InitialLog if !declaration.starting_log => {
            let message = format!("{} does not support initial logs.", declaration.title);
            Some(Diagnostic::new(line, location, message, "Remove this line."))
        }
        Mention::Placeholder { event, field } => {
            validate_placeholder(declaration, event.as_deref(), field, line, location)
        }
        _ => context.design.as_ref()?.error_in(mention, line, location),
    }
}

/// An error if `word` is not one of the known words.
fn unknown<'a>(
    what: &str,
    word: &str,
    known: impl Iterator<Item = &'a str>,
    line: u32,
    location: Location,
) -> Option<Diagnostic> {
    let known: Vec<&str> = known.collect();
    if known.contains(&word) {
        return None;
    }
    let message = format!("unknown {what} “{word}”.");
    Some(Diagnostic::new(line, location, message, suggest(word, &known)))
}

pub(crate) fn nodes_in_range(
    declaration: &Declaration,
    nodes: u16,
    line: u32,
    location: Location,
) -> Option<Diagnostic> {
    let (min, max) = declaration.nodes;
    if (min..=max).contains(&nodes) {
        return None;
    }
    let message = format!("{} cannot run with a node count of {nodes}.", declaration.title);
    let hint = match min == max {
        true => format!("Write “nodes {min}”."),
        false => format!("Use {min} to {max} nodes."),
    };
    Some(Diagnostic::new(line, location, message, hint))
}

/// Checks that a node exists and is of the required kind.
fn validate_node(
    mention: &Mention,
    name: &NodeName,
    context: &Context,
    line: u32,
    location: Location,
) -> Option<Diagnostic> {
    let (Some(nodes), Some(clients)) = (context.nodes, &context.clients) else { return None };
    // Only the declaration says which letter the servers have.
    let declaration = context.protocol?;
    let (first, last) = (declaration.server(0), declaration.server(nodes.saturating_sub(1)));
    let servers = if nodes == 1 { first.to_string() } else { format!("{first} to {last}") };
    let numbered = name.numbered();
    let is_server = numbered.is_some_and(|it| (first..=last).contains(&it));
    let is_client = clients.contains(name);
    let services = &context.services;
    let is_service = services.iter().any(|service| name.selects(service));
    let mut choices: Vec<String> = Vec::new();
    if !matches!(mention, Mention::Client(_)) {
        choices.push(servers);
    }
    if !matches!(mention, Mention::Server(_) | Mention::Client(_)) {
        choices.extend(services.iter().map(|service| {
            let is_its =
                |kind: &&NodeKind| service.numbered().is_some_and(|it| it.prefix == kind.prefix);
            match declaration.services.iter().find(is_its) {
                Some(kind) => format!("{service} ({})", kind.name),
                None => service.to_string(),
            }
        }));
    }
    if !matches!(mention, Mention::Server(_)) {
        choices.extend(clients.iter().take(12).map(NodeName::to_string));
    }
    let is_client_name =
        declaration.roles.get(1).zip(numbered).is_some_and(|(role, it)| role.prefix == it.prefix);
    let hint = if choices.is_empty() && is_client_name {
        format!("Add a line: client {name}")
    } else if choices.is_empty() {
        "Operations need a client, such as “client c1”. Servers take commands with tell.".into()
    } else if let Some(name) = numbered
        && name.prefix == last.prefix
        && name > last
        && name.number <= declaration.nodes.1
    {
        format!(
            "Choose from: {}. Or write: nodes {}",
            choices.join(", "),
            name.number + 1 - first.number
        )
    } else {
        format!("Choose from: {}.", choices.join(", "))
    };
    let message = match mention {
        _ if !is_server && !is_service && !is_client => format!("there is no {name}."),
        Mention::Server(_) if is_service => format!("{name} is a service."),
        Mention::Server(_) if !is_server => format!("{name} is a client."),
        Mention::Client(_) if !is_client => format!("{name} is not a client."),
        _ => return None,
    };
    Some(Diagnostic::new(line, location, message, hint))
}

fn validate_new_client(
    declaration: &Declaration,
    name: Name,
    line: u32,
    location: Location,
) -> Option<Diagnostic> {
    let Some(role) = declaration.roles.get(1) else {
        let message = format!("{} has no clients.", declaration.title);
        return Some(Diagnostic::new(line, location, message, "Remove this line."));
    };
    let known = declaration.roles.iter().skip(1).any(|role| role.prefix == name.prefix);
    if known && name.number <= CLIENTS_MAX {
        return None;
    }
    let message = format!("{name} is not a valid client name.");
    let prefix = role.prefix;
    let hint = format!("Clients are named {prefix}1 to {prefix}{CLIENTS_MAX}.");
    Some(Diagnostic::new(line, location, message, hint))
}

fn validate_operation(
    declaration: &Declaration,
    call: &OperationCall,
    line: u32,
    location: Location,
) -> Option<Diagnostic> {
    let head = Location { length: call.name.chars().count() as u32, ..location };
    let Some(known) = declaration.operations.iter().find(|op| op.name == call.name) else {
        let known = declaration.operations.iter().map(|operation| operation.name);
        let mut error = unknown("operation", &call.name, known, line, head)?;
        if let Some(hint) = super::hints::command(&call.name, declaration) {
            error.hint = hint;
        } else if declaration.operations.is_empty() && declaration.is_live("rate") {
            error.hint = "These clients generate their own requests. Write “client c1” and \
                          “set rate 100/s”."
                .to_string();
        } else if declaration.operations.is_empty() {
            let commands = super::hints::commands(declaration).unwrap_or_default();
            error.hint =
                format!("This protocol has no client operations. {commands}").trim_end().into();
        }
        return Some(error);
    };
    let mut usage = known.name.to_string();
    for argument in known.arguments {
        usage.push_str(match argument {
            Argument::Key => " KEY",
            Argument::Value => " [VALUE]",
        });
    }
    let keys = known.arguments.iter().rposition(|a| *a == Argument::Key).map_or_default(|k| k + 1);
    let message = if call.arguments.len() < keys {
        format!("{} needs a key.", known.name)
    } else if call.arguments.len() > known.arguments.len() {
        format!("too many arguments: {} takes at most {}.", known.name, known.arguments.len())
    } else {
        return None;
    };
    Some(Diagnostic::new(line, location, message, format!("Usage: {usage}")))
}

fn validate_command(
    declaration: &Declaration,
    call: &CommandCall,
    line: u32,
    location: Location,
) -> Option<Diagnostic> {
    if let Some(behaviour) = call.name.strip_prefix(TRAITOR) {
        let behaviours = words::behaviours(declaration);
        if behaviours.is_empty() {
            let message = format!("{} has no traitors.", declaration.title);
            return Some(Diagnostic::new(line, location, message, "Remove this line."));
        }
        if !behaviours.contains(&behaviour) {
            return unknown("traitor behaviour", behaviour, behaviours.into_iter(), line, location);
        }
    }
    if declaration.commands().next().is_none() {
        let message = format!("{} has no operator commands.", declaration.title);
        return Some(Diagnostic::new(line, location, message, "Remove this line."));
    }
    let Some(known) = declaration.commands().find(|command| command.name == call.name) else {
        let known = declaration.commands().map(|command| command.name);
        return unknown("command", &call.name, known, line, location);
    };
    let mut usage = known.name.to_string();
    let mut given = call.arguments.iter();
    let mut fits = true;
    for argument in known.arguments {
        let (word, taken) = match argument {
            CommandArgument::Node => (" n3", matches!(given.next(), Some(CommandValue::Node(_)))),
            CommandArgument::Number => {
                (" 5", matches!(given.next(), Some(CommandValue::Number(_))))
            }
            CommandArgument::Nodes => {
                let all = given.clone().all(|word| matches!(word, CommandValue::Node(_)));
                (" n1 n2 n3", given.by_ref().count() > 0 && all)
            }
        };
        usage.push_str(word);
        fits &= taken;
    }
    if fits && given.next().is_none() {
        return None;
    }
    let message = format!("wrong arguments for the command {}.", known.name);
    Some(Diagnostic::new(line, location, message, format!("For example: {usage}")))
}

fn validate_check(
    declaration: &Declaration,
    name: &str,
    line: u32,
    location: Location,
) -> Option<Diagnostic> {
    if words::check_index(declaration, name).is_some() {
        return None;
    }
    if let Some(measure) = name.split(' ').next().and_then(Measure::named)
        && !declaration.runs_designs()
    {
        let (word, example) =
            (measure.word(), if measure.is_duration() { "< 200ms" } else { "> 3" });
        let message = format!("the measurement {word} needs a comparison.");
        return Some(Diagnostic::new(
            line,
            location,
            message,
            format!("For example: {word} {example}"),
        ));
    }
    let first = name.split(' ').next().unwrap_or_default();
    let is_message = |word: &&str| declaration.messages.iter().any(|kind| kind.name == *word);
    if let Some(node) = name.rsplit(' ').next().and_then(words::name)
        && first == "leader"
    {
        let hint = format!("Did you mean leader {node}?");
        return Some(Diagnostic::new(line, location, format!("unknown check “{name}”."), hint));
    }
    let is_compared = name.rsplit(' ').next().is_some_and(|it| it.starts_with(char::is_numeric));
    if is_compared && (first == MESSAGES || first == "sent" || is_message(&first)) {
        let kind = name.split(' ').find(is_message).map(|kind| format!(" {kind}"));
        let operator = name.split(' ').find(|word| ["<", "<=", ">", ">="].contains(word));
        let count = name.rsplit(' ').next().and_then(|word| word.parse::<u64>().ok());
        let (kind, operator, count) =
            (kind.unwrap_or_default(), operator.unwrap_or("="), count.unwrap_or(10));
        let hint = format!("For example: {MESSAGES}{kind} {operator} {count}");
        let message = match first {
            MESSAGES => "a count of messages needs a comparison.",
            _ => "a count of messages needs the word “messages” and a comparison.",
        };
        return Some(Diagnostic::new(line, location, message, hint));
    }
    let own: Vec<String> =
        declaration.checks.iter().map(|check| words::check_words(check.plain)).collect();
    let mut known: Vec<&str> = own.iter().map(String::as_str).collect();
    if words::check_index(declaration, LINEARIZABLE).is_some() {
        known.push(LINEARIZABLE);
    }
    known.extend_from_slice(match declaration.runs_designs() {
        true => &["progress", "p99 < 300ms", "PART METRIC < VALUE"],
        false => &["progress", "leader", "no leader", "committed 5", "answered 10", "n1 term 2"],
    });
    let message = format!("unknown check “{name}”.");
    let hint = match nearest(name, &known) {
        Some(near) => format!("Did you mean {near}?"),
        None if is_compared && !declaration.runs_designs() => {
            let mut totals = alloc::vec!["answered", "refused", "committed", MESSAGES];
            if declaration.is_live("rate") {
                totals.extend(Measure::ALL.iter().map(|measure| measure.word()));
            }
            let totals = totals.join(", ");
            format!("Compare a node's field, as in n1 term > 3, or one of these: {totals}.")
        }
        None => suggest("", &known),
    };
    Some(Diagnostic::new(line, location, message, hint))
}

fn validate_placeholder(
    declaration: &Declaration,
    event: Option<&str>,
    field: &str,
    line: u32,
    location: Location,
) -> Option<Diagnostic> {
    let Some(event) = event else {
        let message = format!("{{{field}}} has no value here, because this caption has no event.");
        let hint = "Placeholders only work in captions of the form `when EVENT say`.";
        return Some(Diagnostic::new(line, location, message, hint));
    };
    // An unknown event gets its own error, at the event's name.
    let known = words::event(declaration, event)?;
    let names: Vec<&str> = known.fields.iter().map(|field| field.name()).collect();
    if names.contains(&field) {
        return None;
    }
    let message = format!("the event “{event}” has no field {{{field}}}.");
    Some(Diagnostic::new(line, location, message, suggest(field, &names)))
}
