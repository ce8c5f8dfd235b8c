//! A cursor over the tokens of one line, with parsers for the basic values: names, numbers and
//! strings. It never looks at another line.
//!
//! While a line is parsed, the cursor collects its [`Mention`]s for validation and its [`Offer`]s
//! for completion.

use super::ast::{Link, Name, OperationCall, OrderCall};
use super::diagnose::{Diagnostic, Place};
use super::lex::{Lexed, Sort, Token};
use super::words;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// The largest time or duration in a scenario: one hour.
pub(super) const LONGEST_US: u64 = 3_600_000_000;
/// The largest count, term or index. Seeds may be larger.
pub(super) const LARGEST: u64 = 1_000_000;

/// A name or value on a line that can be validated only against the protocol's declaration or the
/// other lines.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Mention {
    Protocol(String),
    Bug(String),
    Nodes(u16),
    Parameter(String),
    /// A parameter that an action changes.
    LiveParameter(String),
    Setting(String, super::setting::Written),
    Event(String),
    Message(String),
    Operation(OperationCall),
    Order(OrderCall),
    Check(String),
    /// Any node: a server, a service or a client.
    Node(Name),
    Server(Name),
    Client(Name),
    NewClient(Name),
    StartingLog,
    /// The answers of a question.
    Question(Vec<String>),
    /// The answer that a caption confirms with `bears out`.
    BearsOut(String),
    /// A placeholder in a caption, and the event that triggers the caption.
    Placeholder {
        event: Option<String>,
        field: String,
    },
}

/// Something that the parser would accept at the caret, and that completion can therefore offer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Offer {
    Word(&'static str),
    Words(&'static [&'static str]),
    Statement,
    Action,
    Protocol,
    Bug,
    Parameter,
    /// A parameter that can change during a run.
    LiveParameter,
    /// Comparison operators.
    Operator,
    /// A value of this parameter.
    Setting(String),
    Event,
    Message,
    Operation,
    Order,
    Manner,
    Property,
    /// The rest of the name of a check that begins with these words.
    Check(String),
    Chaos,
    /// Servers, services and clients.
    Node,
    Server,
    /// A node's name, or a selector such as `leader`.
    Selector,
}

/// The parser's state within one line.
pub(super) struct Cursor<'a> {
    pub line: u32,
    tokens: Vec<Token<'a>>,
    next: usize,
    /// The column after the last token.
    end: u32,
    /// The event of the `when` line that is being parsed.
    pub event: Option<String>,
    pub mentions: Vec<(Place, Mention)>,
    /// During completion, the index of the token that marks the caret. Otherwise `usize::MAX`.
    pub gap: usize,
    /// What the parser would have accepted at the caret.
    pub offers: Vec<Offer>,
}

type Read<T> = Result<T, Diagnostic>;

impl<'a> Cursor<'a> {
    pub(super) fn new(line: u32, lexed: Lexed<'a>) -> Self {
        let Lexed { tokens, end, .. } = lexed;
        let (mentions, offers) = (Vec::new(), Vec::new());
        Cursor { line, tokens, next: 0, end, event: None, mentions, gap: usize::MAX, offers }
    }

    /// Whether the next token marks the caret.
    pub(super) fn at_gap(&self) -> bool {
        self.next == self.gap
    }

    /// Records what the parser accepts here, if the caret is here.
    pub(super) fn offer(&mut self, what: Offer) {
        if self.at_gap() {
            self.offers.push(what);
        }
    }

    pub(super) fn mention(&mut self, place: Place, what: Mention) {
        self.mentions.push((place, what));
    }

    /// The token `k` positions ahead, where 0 is the next one.
    pub(super) fn ahead(&self, k: usize) -> Option<Token<'a>> {
        self.tokens.get(self.next + k).copied()
    }

    pub(super) fn done(&self) -> bool {
        self.next >= self.tokens.len()
    }

    /// The location of the next token, or the column after the last one.
    pub(super) fn place(&self) -> Place {
        self.ahead(0).map_or(Place { column: self.end, length: 1 }, |token| token.place)
    }

    /// The token `k` positions ahead, if it is a word.
    pub(super) fn word_ahead(&self, k: usize) -> Option<&'a str> {
        self.ahead(k).filter(|token| token.sort == Sort::Word).map(|token| token.raw)
    }

    pub(super) fn comes(&self, sort: Sort) -> bool {
        self.ahead(0).is_some_and(|token| token.sort == sort)
    }

    pub(super) fn skip(&mut self) {
        self.next += 1;
    }

    /// Takes the next token if it is of this kind.
    pub(super) fn take(&mut self, sort: Sort) -> bool {
        let comes = self.comes(sort);
        self.next += usize::from(comes);
        comes
    }

    /// Takes the next token if it is this word.
    pub(super) fn take_word(&mut self, word: &'static str) -> bool {
        self.offer(Offer::Word(word));
        let comes = self.word_ahead(0) == Some(word);
        self.next += usize::from(comes);
        comes
    }

    pub(super) fn wrong(
        &self,
        place: Place,
        message: impl Into<String>,
        hint: impl Into<String>,
    ) -> Diagnostic {
        Diagnostic::new(self.line, place, message, hint)
    }

    /// The error for a missing or unexpected token where `what` is required.
    pub(super) fn wanted(&self, what: &str, hint: impl Into<String>) -> Diagnostic {
        let message = match self.ahead(0) {
            None => format!("{what} is missing here."),
            Some(token) => format!("expected {what}, but found “{}”.", shown(&token)),
        };
        self.wrong(self.place(), message, hint)
    }

    /// Fails if any tokens are left.
    pub(super) fn finish(&self) -> Read<()> {
        let Some(token) = self.ahead(0) else { return Ok(()) };
        let message = format!("unexpected “{}”.", shown(&token));
        Err(self.wrong(token.place, message, "The line is complete without it."))
    }

    pub(super) fn keyword(&mut self, word: &'static str, hint: &str) -> Read<()> {
        if self.take_word(word) {
            return Ok(());
        }
        Err(self.wanted(&format!("the word “{word}”"), hint))
    }

    /// Takes any word, and returns it with its location.
    pub(super) fn word(&mut self, what: &str, hint: &str) -> Read<(&'a str, Place)> {
        match self.ahead(0) {
            Some(token) if token.sort == Sort::Word => {
                self.skip();
                Ok((token.raw, token.place))
            }
            _ => Err(self.wanted(what, hint)),
        }
    }

    /// A name such as `n3`.
    pub(super) fn name(&mut self) -> Read<Name> {
        match self.word_ahead(0).and_then(words::name) {
            Some(name) => {
                self.skip();
                Ok(name)
            }
            None => Err(self.wanted("a node name", "For example n1 or c1.")),
        }
    }

    /// The name of any node: a server, a service or a client.
    pub(super) fn node(&mut self) -> Read<Name> {
        let place = self.place();
        self.offer(Offer::Node);
        let name = self.name()?;
        self.mention(place, Mention::Node(name));
        Ok(name)
    }

    pub(super) fn server(&mut self) -> Read<Name> {
        let place = self.place();
        self.offer(Offer::Server);
        let name = self.name()?;
        self.mention(place, Mention::Server(name));
        Ok(name)
    }

    /// Whether a link comes next: `n1->` or `n1--`.
    pub(super) fn link_comes(&self) -> bool {
        // A dash after a number makes a range.
        !self.word_ahead(0).is_some_and(|word| word.starts_with(|c: char| c.is_ascii_digit()))
            && self.ahead(1).is_some_and(|token| matches!(token.sort, Sort::Arrow | Sort::Both))
    }

    /// `n1->n2`
    pub(super) fn link(&mut self) -> Read<Link> {
        let (from, to, both) = self.ends()?;
        if !both {
            return Ok(Link { from, to });
        }
        self.next -= 2;
        Err(self.wanted("a one-way arrow", format!("Name one direction: {from}->{to}.")))
    }

    /// Parses `n1->n2` or `n1--n2`. Returns the two ends, and whether both directions are meant.
    pub(super) fn ends(&mut self) -> Read<(Name, Name, bool)> {
        let from = self.node()?;
        let both = self.comes(Sort::Both);
        if !both && !self.comes(Sort::Arrow) {
            return Err(self.wanted("-> or --", format!("For example {from}->n2.")));
        }
        self.skip();
        let place = self.place();
        let to = self.node()?;
        if from == to {
            let message = format!("{to} has no link to itself.");
            return Err(self.wrong(place, message, "A link joins two nodes."));
        }
        Ok((from, to, both))
    }

    /// A whole number within these bounds.
    pub(super) fn number(&mut self, what: &str, least: u64, most: u64) -> Read<u64> {
        let place = self.place();
        let digits = self.word_ahead(0).filter(|w| w.bytes().all(|b| b.is_ascii_digit()));
        let Some(digits) = digits else {
            return Err(self.wanted(what, format!("Use a whole number from {least} to {most}.")));
        };
        self.skip();
        let side = match digits.parse() {
            Ok(number) if number < least => "small",
            Ok(number) if number <= most => return Ok(number),
            _ => "large",
        };
        let message = format!("{digits} is too {side}.");
        Err(self.wrong(place, message, format!("The range is {least} to {most}.")))
    }

    /// Takes a quoted string. Returns its token, so that an error can point inside it.
    pub(super) fn text(&mut self, what: &str) -> Read<Token<'a>> {
        match self.ahead(0) {
            Some(token) if token.sort == Sort::Text => {
                self.skip();
                Ok(token)
            }
            _ => Err(self.wanted(what, "Put the text in double quotes: \"...\".")),
        }
    }

    /// Replaces each remaining token with the tokens that `split` returns for it.
    pub(super) fn split_rest(&mut self, split: impl Fn(Token<'a>) -> Vec<Token<'a>>) {
        let before = self.tokens.len();
        let rest = self.tokens.split_off(self.next.min(before));
        self.tokens.extend(rest.into_iter().flat_map(split));
        // The caret is the last token, so it moves by the number of tokens added.
        self.gap = self.gap.saturating_add(self.tokens.len() - before);
    }
}

/// A token's source for an error message, cut off after 40 characters.
fn shown(token: &Token) -> String {
    let mut out: String = token.raw.chars().take(40).collect();
    if out.len() < token.raw.len() {
        out.push('…');
    }
    out
}
