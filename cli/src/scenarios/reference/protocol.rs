//! A protocol's reference page, built from its declaration and its built-in scenarios. The site
//! gets the scenarios as fenced blocks, and the terminal gets their titles and paths.

use super::about;
use super::language::events;
use super::table::{code, plain, table};
use happens_before::catalogue::{CATALOGUE, Entry, path};
use happens_before::declare::Mode;
use happens_before::declare::{
    Argument, Bug, CommandArgument, Conditional, Declaration, Parameter, Promise, Symbol, Unit,
    UntoleratedFault,
};
use happens_before::export::key_instant;
use happens_before::faults::FAULTS;
use happens_before::language::{Range, Scenario};
use happens_before::language::{check_words, parse};
use happens_before::protocols::DECLARATIONS;
use happens_before::run::{Run, cite};

/// A built-in scenario, parsed.
struct Shown {
    entry: &'static Entry,
    scenario: Scenario,
}

impl Shown {
    fn bugs(&self) -> &[String] {
        self.scenario.bugs()
    }
}

/// Everything about a protocol, in Markdown. With `fenced`, runs are blocks that a site plays.
pub fn page(declaration: &Declaration, fenced: bool) -> String {
    let read = |entry: &'static Entry| {
        let scenario = parse(entry.text, DECLARATIONS).ok()?;
        (scenario.protocol() == declaration.name).then_some(Shown { entry, scenario })
    };
    let runs: Vec<Shown> = CATALOGUE.iter().filter_map(read).collect();
    let sections = [
        head(declaration),
        first(&runs, fenced),
        about::of(declaration.name).map(|about| about.sections).unwrap_or_default(),
        if declaration.runs_designs() { super::design::sections() } else { String::new() },
        parameters(declaration),
        requests(declaration),
        rules(declaration, &runs, fenced),
        // We cannot make guarantees about a user's own program.
        if declaration.has_guests() { String::new() } else { checks(declaration) },
        if declaration.has_guests() { String::new() } else { model(declaration) },
        messages(declaration),
        section(
            "Events",
            "Captions and `when` lines can use these events, as well as those that all protocols \
             share.",
            &events(declaration.events),
        ),
        others(&runs, fenced),
    ];
    let sections: Vec<String> = sections.into_iter().filter(|text| !text.is_empty()).collect();
    sections.join("\n")
}

/// A heading, a sentence and a table; nothing without the table.
fn section(heading: &str, sentence: &str, table: &str) -> String {
    if table.is_empty() {
        return String::new();
    }
    let sentence = if sentence.is_empty() { String::new() } else { format!("{sentence}\n\n") };
    format!("## {heading}\n\n{sentence}{table}")
}

fn head(declaration: &Declaration) -> String {
    let Declaration { title, name, source, nodes: (least, most), epoch, .. } = declaration;
    let about = about::of(name);
    let about = about.map(|about| format!("{}\n\n{}", about.summary, about.introduction));
    let about = about.as_deref().unwrap_or_default().trim_end();
    let colour =
        if epoch.is_empty() { String::new() } else { format!(" Colours show the {epoch}.") };
    let source = if source.is_empty() {
        String::new()
    } else {
        format!("\n\nBased on {}.", plain(source).trim_end_matches('.'))
    };
    let most = if least == most { String::new() } else { format!(" to {most}") };
    let names = declaration.names;
    let other = |name: &str| match names.mode(name) {
        Some(Mode { parameter, value, .. }) => format!("`{name}` (with `set {parameter} {value}`)"),
        None => code(name),
    };
    let others = names.all().map(other).collect::<Vec<_>>().join(", ");
    let others = if others.is_empty() { others } else { format!(" Its other names are {others}.") };
    format!(
        "# {title}\n\n{about}{source}\n\nA scenario selects it with `protocol {name}`, with {least}{most} nodes.{colour}{others}\n"
    )
}

/// A scenario as a fenced block, or as a list item.
fn run(shown: &Shown, fenced: bool) -> String {
    let Entry { name, title, about, text, .. } = shown.entry;
    if fenced {
        // Open the player at the run's key instant, such as its first violation.
        let at_us = Run::new(text).map_or_default(|mut run| key_instant(&mut run));
        let at = Range { low: at_us, high: at_us };
        format!("{}\n\n```happens-before at={at}\n{}\n```\n", plain(about), text.trim_end())
    } else {
        format!("- {title}: {}\n", path(name).unwrap_or_default())
    }
}

/// The run to begin with: one without a bug, where there is one.
fn first(runs: &[Shown], fenced: bool) -> String {
    let first = runs.iter().find(|shown| shown.bugs().is_empty()).or(runs.first());
    first.filter(|_| fenced).map(|shown| run(shown, fenced)).unwrap_or_default()
}

/// A parameter's value in the syntax of a scenario.
fn value(unit: Unit, (low, high): (u64, u64)) -> String {
    match unit {
        Unit::Duration | Unit::DurationRange => Range { low, high }.to_string(),
        Unit::Count => low.to_string(),
        Unit::Choice(words) => words.get(low as usize).copied().unwrap_or("").to_string(),
    }
}

fn parameters(declaration: &Declaration) -> String {
    let row = |parameter: &Parameter| {
        let Parameter { name, unit, default, range: (least, most), about, .. } = *parameter;
        let possible = match unit {
            Unit::Choice(words) => {
                words.iter().map(|word| code(word)).collect::<Vec<_>>().join(", ")
            }
            _ => format!("{} to {}", value(unit, (least, least)), value(unit, (most, most))),
        };
        let live = if declaration.is_live(name) { " It can change during a run." } else { "" };
        [code(&format!("set {name} {}", value(unit, default))), possible, plain(about) + live]
    };
    let table = table(
        ["Parameter and default", "Allowed values", "Meaning"],
        declaration.parameters.iter().map(row),
    );
    section("Parameters", "", &table)
}

fn requests(declaration: &Declaration) -> String {
    let argument = |argument: &Argument| match argument {
        Argument::Key => " KEY",
        Argument::Value => " VALUE",
    };
    let operations = declaration.operations.iter().map(|operation| {
        if let Some((usage, about)) = operation.usage() {
            return [code(usage), plain(about)];
        }
        let arguments: String = operation.arguments.iter().map(argument).collect();
        [code(&format!("{}{arguments}", operation.name)), plain(operation.about)]
    });
    let clients = table(["Operation", "What it does"], operations);
    let argument = |argument: &CommandArgument| match argument {
        CommandArgument::Node => " NODE",
        CommandArgument::Nodes => " NODE ...",
        CommandArgument::Number => " NUMBER",
    };
    let orders = declaration.commands().map(|order| {
        let arguments: String = order.arguments.iter().map(argument).collect();
        [code(&format!("{}{arguments}", order.name)), plain(order.about)]
    });
    let orders = table(["Command", "What it does"], orders);
    let sections = [
        section(
            "Client operations",
            if declaration.has_guests() {
                "Use them in `at 1s c1 OPERATION`."
            } else {
                "Use them in `client c1 every 100ms OPERATION` or `at 1s c1 OPERATION`."
            },
            &clients,
        ),
        section("Operator commands", "Use them in `at 1s tell leader COMMAND`.", &orders),
    ];
    let sections: Vec<String> = sections.into_iter().filter(|text| !text.is_empty()).collect();
    sections.join("\n")
}

/// Each rule that can be off, what happens without it, and the runs that show it.
fn rules(declaration: &Declaration, runs: &[Shown], fenced: bool) -> String {
    if declaration.bugs.is_empty() {
        return String::new();
    }
    let rule = |bug: &Bug| {
        let shown =
            runs.iter().filter(|shown| shown.bugs().first().is_some_and(|it| it == bug.name));
        let shown: String =
            shown.map(|shown| if fenced { folded(shown) } else { run(shown, false) }).collect();
        let source = if bug.source.is_empty() {
            String::new()
        } else {
            format!(" ({})", plain(&cite(declaration, bug.source)).trim_end_matches('.'))
        };
        let gap = if shown.is_empty() { "" } else { "\n" };
        format!(
            "### {}\n\nWithout this rule: {}{source}. To switch it off, write `protocol {} with \
             bug {}`.\n{gap}{shown}",
            bug.repair,
            plain(bug.about).trim_end_matches('.'),
            declaration.name,
            bug.name
        )
    };
    let rules: Vec<String> = declaration.bugs.iter().map(rule).collect();
    format!(
        "## Rules\n\nYou can switch off each rule to see why it is needed.\n\n{}",
        rules.join("\n")
    )
}

/// A scenario in a collapsed section under its title, for the site.
fn folded(shown: &Shown) -> String {
    format!("::: details {}\n{}:::\n", shown.entry.title, run(shown, true))
}

fn checks(declaration: &Declaration) -> String {
    let row = |check: &happens_before::declare::CheckInfo| {
        let promised = declaration.promises.iter().filter(|promise| promise.check == check.formal);
        let promised: Vec<String> = promised.map(promise).collect();
        let holds = if promised.is_empty() && declaration.promises.is_empty() {
            "within the fault model".to_string()
        } else if promised.is_empty() {
            "not guaranteed".to_string()
        } else {
            promised.join("<br>")
        };
        let judged = declaration.conditional.iter().find(|one| one.check == check.formal);
        let holds = judged.map_or(holds.clone(), |one| format!("{holds}<br>{}", judged_with(one)));
        [code(&check_words(check.plain)), plain(check.formal), holds]
    };
    let rows = declaration.checks.iter().map(row);
    section(
        "Checks",
        "These are checked after every event. A scenario refers to them in `expect violated \
         CHECK` and `always CHECK`.",
        &table(["Check", "Formal name", "Holds"], rows),
    )
}

/// The settings that a check needs, as in "only checked with `set order total`".
fn judged_with(one: &Conditional) -> String {
    let set = one.words.iter().map(|word| code(&format!("set {} {word}", one.parameter)));
    format!("only checked with {}", set.collect::<Vec<_>>().join(" or "))
}

/// Under which assumptions a check holds, in a few words.
fn promise(promise: &Promise) -> String {
    let timing = match promise.timing {
        "asynchronous" => "with any timing",
        "partial" => "under partial synchrony",
        _ => "if message delays and clock drift are bounded",
    };
    let given = chosen(promise.given);
    let stop = if promise.failures == "crash-stop" { ", if crashed nodes stay down" } else { "" };
    format!("{timing}{stop}{given}")
}

/// The settings that a statement depends on, as in ", with `reads lease`". Empty if there are none.
fn chosen(given: &[(&str, &str)]) -> String {
    let given: Vec<String> =
        given.iter().map(|(name, word)| code(&format!("{name} {word}"))).collect();
    if given.is_empty() { String::new() } else { format!(", with {}", given.join(" and ")) }
}

fn model(declaration: &Declaration) -> String {
    let faults = &declaration.faults;
    let breaks = |word: &str| faults.beyond.iter().any(|it| it.fault == word);
    let fine = FAULTS.iter().filter(|fault| !breaks(fault.word)).map(|fault| code(fault.word));
    let fine: Vec<String> = fine.collect();
    let row = |beyond: &UntoleratedFault| {
        [format!("{}{}", code(beyond.fault), chosen(beyond.given)), plain(beyond.because)]
    };
    let breaks = table(["Fault", "Why"], faults.beyond.iter().map(row));
    let live = if faults.live_while.is_empty() {
        String::new()
    } else {
        format!("\nCondition for progress: {}\n", plain(faults.live_while))
    };
    let breaks = if breaks.is_empty() {
        String::new()
    } else {
        format!("\nThese faults can break its safety:\n\n{breaks}")
    };
    format!("## Faults\n\nThe protocol stays safe under {}.\n{breaks}{live}", fine.join(", "))
}

fn messages(declaration: &Declaration) -> String {
    let sign = |sign: Symbol| match sign {
        Symbol::Ask => "a circle with ?",
        Symbol::Grant => "a filled circle with a tick",
        Symbol::Refuse => "an open circle with a cross",
        Symbol::Carry => "a filled square with a number",
        Symbol::Stored => "an open square with a tick",
        Symbol::Pulse => "a dot",
        Symbol::Request => "a filled diamond",
        Symbol::Reply => "an open diamond with a tick",
    };
    let rows = declaration
        .messages
        .iter()
        .map(|message| [code(message.name), sign(message.sign).to_string()]);
    section(
        "Messages",
        "A scenario identifies a message by its link, type and number: `drop n1->n2 TYPE #1`.",
        &table(["Type", "Drawn as"], rows),
    )
}

/// The scenarios without bugs, except the one that already opens the site's page.
fn others(runs: &[Shown], fenced: bool) -> String {
    let others = runs.iter().filter(|shown| shown.bugs().is_empty()).skip(usize::from(fenced));
    let others: String =
        others.map(|shown| if fenced { folded(shown) } else { run(shown, false) }).collect();
    if others.is_empty() { String::new() } else { format!("## Scenarios\n\n{others}") }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shared::markdown::blocks;
    use happens_before::protocols::DECLARATIONS;

    #[test]
    #[ignore = "long"]
    fn a_page_names_every_word_of_its_protocol_and_has_its_runs() {
        let mut runs = 0;
        for declaration in DECLARATIONS {
            let page = page(declaration, true);
            let words = declaration.parameters.iter().map(|it| format!("`set {} ", it.name));
            let bugs = declaration.bugs.iter().map(|it| format!(" with bug {}`", it.name));
            let events = declaration.events.iter().map(|it| format!("`{}`", it.name));
            let kinds = declaration.messages.iter().map(|it| format!("`{}`", it.name));
            for word in words.chain(bugs).chain(events).chain(kinds) {
                assert!(page.contains(&word), "{}: {word}", declaration.name);
            }
            runs += blocks(&page).len();
        }
        let folders = happens_before::protocols::FOLDERS.iter();
        let examples: usize = folders.map(|folder| blocks(folder.readme).len()).sum();
        assert_eq!(
            runs - examples,
            CATALOGUE.len(),
            "each scenario is on its protocol's page, once"
        );
    }

    #[test]
    fn values_are_written_as_a_text_writes_them() {
        let raft = DECLARATIONS.iter().find(|known| known.name == "raft").expect("raft");
        let page = page(raft, false);
        for part in [
            "| `set heartbeat 75ms` | 1ms to 10s |",
            "| `set election-timeout 150ms..300ms` | 2ms to 60s |",
            "| `set reads log` | `log`, `index`, `lease` |",
            "`put KEY VALUE`",
            "`transfer NODE`",
            "| `one leader per term` | Election safety | with any timing |",
        ] {
            assert!(page.contains(part), "{part} in {page}");
        }
        assert!(!page.contains("```"), "a terminal gets no scenarios");
    }

    #[test]
    fn a_check_says_with_which_settings_it_is_judged() {
        let broadcast = DECLARATIONS.iter().find(|known| known.name == "broadcast");
        let page = page(broadcast.expect("broadcast"), false);
        let wanted = "only checked with `set order causal` or `set order total` |";
        assert!(page.contains(wanted), "{wanted} in {page}");
    }
}
