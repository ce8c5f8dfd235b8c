//! Completion for editors. It runs the real parser up to the caret, records what the parser would
//! accept there, and looks up those words in the declaration of the scenario's protocol. There is
//! no second grammar that could disagree with the parser.

use super::comparison::MESSAGES;
use super::cursor::{Cursor, Dialect, Offer};
use super::design_lines;
use super::lex::{Lexed, Token, TokenKind, lex};
use super::parse::kind;
use super::protocol_line::{DEFAULT_NODES, default_nodes, resolve_protocol};
use super::run_note::{RUN_WORDS, word_being_typed};
use super::tree::{Kind, Name, Range};
use super::words::{self, ACTIONS, CHAOS, Keyword, LINEARIZABLE, SELECTORS, STATEMENTS};
use crate::declare::{Declaration, Parameter, Unit, WORLD_EVENTS};
use crate::design::Design;
use crate::measure::Measure;
use crate::values::Span;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// One word that can be typed at the caret.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Completion {
    /// What to type.
    pub word: String,
    /// A description or an example of its use. It may be empty.
    pub about: String,
}

/// The result of [`completions`].
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Completions {
    /// Where a completion starts, as the number of characters before it on the line. It replaces
    /// everything from there to the caret.
    pub from: u32,
    /// The possible words, in the order in which the language and the protocol list them.
    pub words: Vec<Completion>,
}

/// The most servers, and the most clients, that are offered by name.
const NAMES_MAX: u16 = 30;
/// A word that no real line contains, which marks the caret.
const CARET: &str = "\u{1}";

/// The words that can be typed at the caret.
///
/// `text` is the whole scenario, and `prefix` is the current line up to the caret. If `prefix` ends
/// in a word, the completions replace that word. They are not filtered by what has been typed of
/// it.
pub fn completions(text: &str, prefix: &str, protocols: &[&Declaration]) -> Completions {
    let context = Context::of(text, protocols);
    let nothing = |from: usize| Completions { from: from as u32, words: Vec::new() };
    let length = prefix.chars().count();
    let Ok(Lexed { mut tokens, comment: None, end }) = lex(1, prefix) else {
        return run_words(prefix)
            .or_else(|| context.placeholders(prefix))
            .unwrap_or_else(|| nothing(length));
    };
    let typed = |token: &Token| token.kind == TokenKind::Word && token.end() == prefix.len();
    let from = match tokens.pop_if(|last| typed(last)) {
        Some(word) => word.location.column as usize - 1,
        None => length,
    };
    let caret = tokens.len();
    let location = super::diagnose::Location { column: from as u32 + 1, length: 1 };
    tokens.push(Token { kind: TokenKind::Word, raw: CARET, start: prefix.len(), location });
    let mut cursor = Cursor::new(
        1,
        Lexed { tokens, comment: None, end },
        Dialect::new(context.design.is_some()),
    );
    cursor.caret = caret;
    // The caret is not a valid word, so the parser's result does not matter. Only its offers do.
    let _ = kind(&mut cursor);
    let mut found = Completions { from: from as u32, words: Vec::new() };
    for offer in &cursor.offers {
        context.resolve(offer, &mut found.words);
    }
    found
}

/// After `# run:`, the kinds of run that a caption can be written for.
fn run_words(prefix: &str) -> Option<Completions> {
    let from = prefix.chars().count() - word_being_typed(prefix)?.chars().count();
    let words =
        RUN_WORDS.map(|(word, _, about)| Completion { word: word.into(), about: about.into() });
    Some(Completions { from: from as u32, words: words.into() })
}

/// What completion needs to know about the rest of the scenario.
struct Context<'a> {
    protocols: &'a [&'a Declaration],
    declaration: Option<&'a Declaration>,
    nodes: u16,
    clients: Vec<Name>,
    settings: Vec<Kind>,
    /// As much of the design as is valid.
    design: Option<Design>,
}

impl<'a> Context<'a> {
    fn of(text: &str, protocols: &'a [&'a Declaration]) -> Self {
        let mut context = Context {
            protocols,
            declaration: None,
            nodes: DEFAULT_NODES,
            clients: Vec::new(),
            settings: Vec::new(),
            design: None,
        };
        let mut nodes = None;
        let dialect = Dialect::among(text, protocols);
        for line in text.lines().filter_map(|line| dialect.kind_of(line)) {
            match line {
                Kind::Protocol(line) => {
                    context.declaration = resolve_protocol(&line.name, protocols).map(|(it, _)| it);
                }
                Kind::Nodes(count) => nodes = Some(count),
                Kind::Client { name, .. } => context.clients.push(name),
                Kind::Set { .. } | Kind::Design(_) => context.settings.push(line),
                _ => {}
            }
        }
        if let Some(declaration) = context.declaration {
            context.nodes = nodes.unwrap_or(default_nodes(declaration));
            let (nodes, lines) = (context.nodes, context.settings.iter());
            context.clients.extend(super::program::generated_clients(declaration, nodes, lines));
        }
        context.design =
            (dialect == Dialect::Design).then(|| design_lines::design_of(context.settings.iter()));
        context
    }

    /// After an open brace in a caption, the fields of the caption's event.
    fn placeholders(&self, prefix: &str) -> Option<Completions> {
        let quote = prefix.rfind(['"', '“', '„'])?;
        let open = quote + prefix.get(quote..)?.rfind('{')?;
        let typed = prefix.get(open + 1..)?;
        if typed.contains('}') {
            return None;
        }
        let head = lex(1, prefix.get(..quote)?).ok()?;
        let [when, event, ..] = &head.tokens[..] else { return None };
        if when.raw != "when" {
            return None;
        }
        let event = words::event(self.declaration?, event.raw)?;
        let word = |name: &str| Completion { word: format!("{name}}}"), about: String::new() };
        let from = prefix.chars().count() - typed.chars().count();
        let words = event.fields.iter().map(|field| word(field.name())).collect();
        Some(Completions { from: from as u32, words })
    }

    fn resolve(&self, offer: &Offer, words: &mut Vec<Completion>) {
        let mut add = |word: &str, about: &str| {
            if !words.iter().any(|known| known.word == word) {
                words.push(Completion { word: word.to_string(), about: about.to_string() });
            }
        };
        if self.design.as_ref().is_some_and(|it| design_lines::complete(it, offer, &mut add)) {
            return;
        }
        let mut keywords = |table: &[Keyword]| table.iter().for_each(|it| add(it.word, it.usage));
        match offer {
            Offer::Statement => keywords(STATEMENTS),
            Offer::Action => {
                keywords(ACTIONS);
                self.clients
                    .iter()
                    .for_each(|name| add(&name.to_string(), "Start an operation on this client."));
            }
            Offer::Operator => {
                ["<", "<=", ">", ">="]
                    .iter()
                    .for_each(|operator| add(operator, "Compares numbers or times."));
                add("!=", "Not equal to.");
            }
            Offer::Word(word) => add(word, ""),
            Offer::Words(choices) => choices.iter().for_each(|word| add(word, "")),
            Offer::Protocol => self.protocols.iter().for_each(|it| add(it.name, it.title)),
            Offer::Chaos => {
                CHAOS.iter().for_each(|(word, _)| add(word, "A kind of fault."));
                for word in
                    ["seed=", "intensity=", "keep-majority", "beyond-model", "from", "until"]
                {
                    add(word, "");
                }
            }
            Offer::Selector => {
                SELECTORS.iter().for_each(|(word, _)| add(word, ""));
                self.names(true, &mut add);
            }
            Offer::Node => self.names(true, &mut add),
            Offer::Server => self.names(false, &mut add),
            _ => {
                if let Some(declaration) = self.declaration {
                    of_protocol(offer, declaration, &mut add);
                }
            }
        }
    }

    fn names(&self, all: bool, add: &mut impl FnMut(&str, &str)) {
        let Some(declaration) = self.declaration else { return };
        let servers = (0..self.nodes.min(NAMES_MAX)).map(|index| declaration.server(index));
        servers.for_each(|name| add(&name.to_string(), "A server."));
        if !all {
            return;
        }
        let services = super::services::names(declaration, self.settings.iter());
        services.iter().for_each(|name| add(&name.to_string(), "A service."));
        let clients = self.clients.iter().take(usize::from(NAMES_MAX));
        clients.for_each(|name| add(&name.to_string(), "A client."));
    }
}

/// Resolves the offers whose words come from the protocol's declaration.
fn of_protocol(offer: &Offer, declaration: &Declaration, add: &mut impl FnMut(&str, &str)) {
    match offer {
        Offer::Bug => declaration.bugs.iter().for_each(|bug| add(bug.name, bug.about)),
        Offer::Parameter => {
            declaration.parameters.iter().for_each(|known| add(known.name, known.about));
        }
        Offer::LiveParameter => {
            let live = declaration.parameters.iter().filter(|it| declaration.is_live(it.name));
            live.for_each(|known| add(known.name, known.about));
        }
        Offer::Setting(name) => {
            if let Some(known) = declaration.parameters.iter().find(|known| known.name == name) {
                settings(known, add);
            }
        }
        Offer::Event => {
            let events = declaration.events.iter().chain(WORLD_EVENTS);
            events.for_each(|event| add(event.name, event.about));
        }
        Offer::Message => {
            declaration.messages.iter().for_each(|message| add(message.name, "A message type."));
        }
        Offer::Operation => {
            declaration.operations.iter().for_each(|known| add(known.name, known.about));
        }
        Offer::TraitorBehaviour => {
            for command in declaration.orders {
                if let Some(behaviour) = command.name.strip_prefix(words::TRAITOR) {
                    add(behaviour, command.about);
                }
            }
        }
        Offer::Command => {
            declaration.commands().for_each(|command| add(command.name, command.about))
        }
        Offer::Property => {
            add("leader", "Some server is the leader.");
            add("no leader", "No server is the leader.");
            add("committed", "At least this many log entries are committed. With 0, none is.");
            add("answered", "At least this many operations have been answered. With 0, none has.");
            add(MESSAGES, "Compares the number of messages sent, in total or of one type.");
            add("progress", "A request that began after the event has been answered.");
            checks("", declaration, add);
            // The protocols that measure their load are those that can change it.
            if declaration.is_live("rate") {
                Measure::ALL.iter().for_each(|measure| add(measure.word(), measure.about()));
            }
        }
        Offer::Check(begun) => checks(begun, declaration, add),
        _ => {}
    }
}

/// Adds the rest of each check name that starts with `begun`.
fn checks(begun: &str, declaration: &Declaration, add: &mut impl FnMut(&str, &str)) {
    for check in declaration.checks {
        let name = words::check_words(check.plain);
        if let Some(rest) = name.strip_prefix(begun).map(str::trim_start).filter(|r| !r.is_empty())
        {
            add(rest, check.formal);
        }
    }
    if begun.is_empty() && words::check_index(declaration, LINEARIZABLE).is_some() {
        add(LINEARIZABLE, "Clients see the system as a single copy of the data.");
    }
}

/// Adds a parameter's choices, or its default value if it is not a choice.
fn settings(parameter: &Parameter, add: &mut impl FnMut(&str, &str)) {
    let (low, high) = parameter.default;
    match parameter.unit {
        Unit::Choice(words) => words.iter().for_each(|word| add(word, "")),
        Unit::Count => add(&low.to_string(), "The default."),
        _ if low == high => add(&Span(low).to_string(), "The default."),
        _ => add(&Range { low, high }.to_string(), "The default."),
    }
}

#[cfg(test)]
mod tests {
    use super::super::sample::{LOADED, RAFT};
    use super::*;

    const TEXT: &str = "protocol raft\nnodes 5\nclient c1\nat 1s no such line\n";

    fn found(prefix: &str) -> (u32, Vec<String>) {
        let Completions { from, words } = completions(TEXT, prefix, &[&RAFT]);
        (from, words.into_iter().map(|completion| completion.word).collect())
    }

    fn offers(prefix: &str, expected: &[&str]) {
        let (_, words) = found(prefix);
        for word in expected {
            assert!(words.iter().any(|known| known == word), "{prefix}: {word} of {words:?}");
        }
    }

    #[test]
    fn offers_what_the_parser_accepts() {
        offers("", &["protocol", "at", "expect", "end"]);
        offers("ex", &["expect"]);
        offers("protocol ", &["raft"]);
        offers("protocol raft ", &["with"]);
        offers("protocol raft with bug forget-vote, ", &["forget-term"]);
        offers("at 1s ", &["crash", "partition", "c1"]);
        offers("at 1s crash ", &["leader", "all", "n1", "n5", "c1"]);
        offers("at 1s pause n1 ", &["for"]);
        offers("at 1s disk n1 ", &["lies", "sound"]);
        offers("at 1s cut n1->", &["n2"]);
        offers("at 1s drop n1->n2 ", &["append", "vote-request"]);
        offers("at 1s c1 ", &["put", "get"]);
        offers("client c2 ", &["at", "every"]);
        offers("client c2 at n1 every 5ms ", &["put"]);
        offers("set ", &["heartbeat", "election-timeout"]);
        offers("set ", &["n1"]);
        offers("set n2 ", &["heartbeat"]);
        offers("set n2 pre-vote ", &["on"]);
        offers("at 1s cut n1->n2 ", &["append"]);
        offers("never n1 term ", &[">", "<="]);
        offers("expect answered ", &["<"]);
        offers("expect ", &["messages"]);
        offers("expect messages ", &["<", "append"]);
        offers("always messages append ", &["<"]);
        offers("when ", &["leader", "crash", "commit"]);
        offers("when leader ", &["of", "again", "by", "say"]);
        offers("when leader of n1: ", &["crash"]);
        offers("expect ", &["leader", "violated", "one leader per term", "linearizable"]);
        offers("expect one ", &["leader per term"]);
        offers("expect leader within 1s of ", &["crash"]);
        offers("chaos intensity=5 ", &["crash", "link", "until"]);
        offers("timing ", &["partial"]);
        offers("when leader say \"{", &["node}", "term}"]);
    }

    #[test]
    fn live_parameters_and_measurements_are_offered() {
        let has = |prefix, word: &str| {
            completions(TEXT, prefix, &[&LOADED]).words.iter().any(|it| it.word == word)
        };
        assert!(has("at 1s ", "set") && has("at 1s set ", "rate") && has("at 1s set n2 ", "rate"));
        assert!(has("set ", "keys") && !has("at 1s set ", "keys"));
        assert!(!has("at 1s tell n1 ", "rate"));
        assert!(has("expect ", "goodput") && has("expect goodput ", ">"));
        assert!(has("always p99 ", "<"));
    }

    #[test]
    fn the_word_that_is_being_typed_is_replaced() {
        assert_eq!(found("at 1s cr").0, 6);
        assert_eq!(found("at 1s ").0, 6);
        assert_eq!(found("  at 1s cut n1->n").0, 16);
        assert_eq!(found("when leader say \"über {no").0, 23);
    }

    #[test]
    fn nothing_is_offered_where_no_word_fits() {
        for prefix in ["# at ", "at ", "at 1s crash n1 n", "seed ", "say \"a ", "no such "] {
            let (_, words) = found(prefix);
            let names_only = words.iter().all(|word| words::name(word).is_some());
            assert!(words.is_empty() || names_only, "{prefix}: {words:?}");
        }
        assert_eq!(completions("", "at 1s crash ", &[&RAFT]).words.len(), SELECTORS.len());
    }
}
