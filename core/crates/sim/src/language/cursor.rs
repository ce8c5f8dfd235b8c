//! A cursor over the tokens of one line, with parsers for the basic values: names, numbers and
//! strings. It never looks at another line.
//!
//! While a line is parsed, the cursor collects its [`Mention`]s for validation and its [`Offer`]s
//! for completion.

use super::design_lines::{self, WrittenThreshold};
use super::diagnose::{Diagnostic, Location};
use super::lex::{Lexed, Token, TokenKind};
use super::tree::{CommandCall, Link, Name, NodeName, OperationCall};
use crate::design::Verb;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// The largest time or duration in a scenario: one hour.
pub(crate) const TIME_MAX_US: u64 = 3_600_000_000;
/// The largest count, term or index. Seeds may be larger.
pub(crate) const NUMBER_MAX: u64 = 1_000_000;

/// Which lines and names a scenario can have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Dialect {
    /// Nodes have names such as `n3`.
    Numbered,
    /// The scenario describes a design, whose author names the nodes.
    Design,
}

/// A name or value on a line that can be validated only against the protocol's declaration or the
/// other lines.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Mention {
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
    Command(CommandCall),
    Check(String),
    /// Any node: a server, a service or a client.
    Node(NodeName),
    Server(NodeName),
    Client(NodeName),
    NewClient(Name),
    InitialLog,
    /// A setting of a design, in a line or in an action.
    Assignment(design_lines::Assignment),
    Threshold(WrittenThreshold),
    /// A part, region or instance of a design.
    DesignNode(String),
    /// A name that must not stand for several nodes.
    OneNode(NodeName),
    Link(NodeName, NodeName),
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
pub(crate) enum Offer {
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
    Command,
    TraitorBehaviour,
    Property,
    /// The rest of the name of a check that begins with these words.
    Check(String),
    Chaos,
    /// Servers, services and clients.
    Node,
    Server,
    /// A node's name, or a selector such as `leader`.
    Selector,
    /// A design's parts, or only those that this verb applies to.
    Part(Option<Verb>),
    Region,
    RequestType,
    Verb,
    CallSetting,
    /// A metric of the part with this name, or else of a call that it makes.
    Metric(String, bool),
}

/// The parser's state within one line.
pub(crate) struct Cursor<'a> {
    pub line: u32,
    dialect: Dialect,
    tokens: Vec<Token<'a>>,
    next: usize,
    /// The column after the last token.
    end: u32,
    /// The event of the `when` line that is being parsed.
    pub event: Option<String>,
    pub mentions: Vec<(Location, Mention)>,
    /// During completion, the index of the token that marks the caret. Otherwise `usize::MAX`.
    pub caret: usize,
    /// What the parser would have accepted at the caret.
    pub offers: Vec<Offer>,
}

/// Parsing a line stops at its first error.
pub(crate) type ParseResult<T> = Result<T, Diagnostic>;

impl<'a> Cursor<'a> {
    pub(crate) fn new(line: u32, lexed: Lexed<'a>, dialect: Dialect) -> Self {
        let Lexed { tokens, end, .. } = lexed;
        let (mentions, offers) = (Vec::new(), Vec::new());
        Cursor {
            line,
            dialect,
            tokens,
            next: 0,
            end,
            event: None,
            mentions,
            caret: usize::MAX,
            offers,
        }
    }

    pub(crate) fn in_design(&self) -> bool {
        self.dialect == Dialect::Design
    }

    /// Whether the next token marks the caret.
    pub(crate) fn at_caret(&self) -> bool {
        self.next == self.caret
    }

    /// Records what the parser accepts here, if the caret is here.
    pub(crate) fn offer(&mut self, what: Offer) {
        if self.at_caret() {
            self.offers.push(what);
        }
    }

    pub(crate) fn mention(&mut self, location: Location, what: Mention) {
        self.mentions.push((location, what));
    }

    /// The token `k` positions ahead, where 0 is the next one.
    pub(crate) fn peek(&self, k: usize) -> Option<Token<'a>> {
        self.tokens.get(self.next + k).copied()
    }

    pub(crate) fn at_end(&self) -> bool {
        self.next >= self.tokens.len()
    }

    /// The location of the next token, or the column after the last one.
    pub(crate) fn location(&self) -> Location {
        self.peek(0).map_or(Location { column: self.end, length: 1 }, |token| token.location)
    }

    /// The token `k` positions ahead, if it is a word.
    pub(crate) fn peek_word(&self, k: usize) -> Option<&'a str> {
        self.peek(k).filter(|token| token.kind == TokenKind::Word).map(|token| token.raw)
    }

    pub(crate) fn next_is(&self, kind: TokenKind) -> bool {
        self.peek(0).is_some_and(|token| token.kind == kind)
    }

    pub(crate) fn skip(&mut self) {
        self.next += 1;
    }

    /// Takes the next token if it is of this kind.
    pub(crate) fn take(&mut self, kind: TokenKind) -> bool {
        let found = self.next_is(kind);
        self.next += usize::from(found);
        found
    }

    /// Takes the next token if it is this word.
    pub(crate) fn take_word(&mut self, word: &'static str) -> bool {
        self.offer(Offer::Word(word));
        let found = self.peek_word(0) == Some(word);
        self.next += usize::from(found);
        found
    }

    pub(crate) fn error(
        &self,
        location: Location,
        message: impl Into<String>,
        hint: impl Into<String>,
    ) -> Diagnostic {
        let mut hint = hint.into();
        if self.in_design()
            && (hint.starts_with("For example") || hint.starts_with("Did you mean:"))
        {
            hint = design_lines::with_parts(&hint, &self.mentions);
        }
        Diagnostic::new(self.line, location, message, hint)
    }

    /// The error for a missing or unexpected token where `what` is required.
    pub(crate) fn expected(&self, what: &str, hint: impl Into<String>) -> Diagnostic {
        let message = match self.peek(0) {
            None => format!("{what} is missing here."),
            Some(token) => format!("expected {what}, but found “{}”.", abbreviated(&token)),
        };
        self.error(self.location(), message, hint)
    }

    /// Fails if any tokens are left.
    pub(crate) fn finish(&self) -> ParseResult<()> {
        let Some(token) = self.peek(0) else { return Ok(()) };
        let message = format!("unexpected “{}”.", abbreviated(&token));
        Err(self.error(token.location, message, "The line is complete without it."))
    }

    pub(crate) fn keyword(&mut self, word: &'static str, hint: &str) -> ParseResult<()> {
        if self.take_word(word) {
            return Ok(());
        }
        Err(self.expected(&format!("the word “{word}”"), hint))
    }

    /// Takes any word, and returns it with its location.
    pub(crate) fn word(&mut self, what: &str, hint: &str) -> ParseResult<(&'a str, Location)> {
        match self.peek(0) {
            Some(token) if token.kind == TokenKind::Word => {
                self.skip();
                Ok((token.raw, token.location))
            }
            _ => Err(self.expected(what, hint)),
        }
    }

    /// A name such as `n3`.
    pub(crate) fn name(&mut self) -> ParseResult<NodeName> {
        match self.peek_word(0).and_then(NodeName::parse) {
            Some(name) => {
                self.skip();
                Ok(name)
            }
            None => Err(self.expected("a node name", "For example n1 or c1.")),
        }
    }

    /// The name of any node: a server, a service or a client.
    pub(crate) fn node(&mut self) -> ParseResult<NodeName> {
        let location = self.location();
        self.offer(Offer::Node);
        if self.in_design() {
            return design_lines::node(self);
        }
        let name = self.name()?;
        self.mention(location, Mention::Node(name.clone()));
        Ok(name)
    }

    /// The same, but not a design's part or region that stands for several nodes.
    pub(crate) fn one_node(&mut self) -> ParseResult<NodeName> {
        let (location, name) = (self.location(), self.node()?);
        self.mention(location, Mention::OneNode(name.clone()));
        Ok(name)
    }

    pub(crate) fn server(&mut self) -> ParseResult<NodeName> {
        if self.in_design() {
            return self.one_node();
        }
        let location = self.location();
        self.offer(Offer::Server);
        let name = self.name()?;
        self.mention(location, Mention::Server(name.clone()));
        Ok(name)
    }

    /// Whether a link comes next: `n1->` or `n1--`.
    pub(crate) fn at_link(&self) -> bool {
        // A dash after a number makes a range.
        !self.peek_word(0).is_some_and(|word| word.starts_with(|c: char| c.is_ascii_digit()))
            && self.peek(1).is_some_and(|token| {
                matches!(token.kind, TokenKind::Arrow | TokenKind::TwoWayArrow)
            })
    }

    /// `n1->n2`
    pub(crate) fn link(&mut self) -> ParseResult<Link> {
        let (from, to, both) = self.link_ends()?;
        if !both {
            return Ok(Link { from, to });
        }
        self.next -= 2;
        Err(self.expected("a one-way arrow", format!("Name one direction: {from}->{to}.")))
    }

    /// Parses `n1->n2` or `n1--n2`. Returns the two ends, and whether both directions are meant.
    pub(crate) fn link_ends(&mut self) -> ParseResult<(NodeName, NodeName, bool)> {
        let from = self.node()?;
        let both = self.next_is(TokenKind::TwoWayArrow);
        if !both && !self.next_is(TokenKind::Arrow) {
            return Err(self.expected("-> or --", format!("For example {from}->n2.")));
        }
        self.skip();
        let location = self.location();
        let to = self.node()?;
        if from == to {
            let message = format!("{to} has no link to itself.");
            return Err(self.error(location, message, "A link joins two nodes."));
        }
        self.mention(location, Mention::Link(from.clone(), to.clone()));
        Ok((from, to, both))
    }

    /// A whole number within these bounds.
    pub(crate) fn number(&mut self, what: &str, min: u64, max: u64) -> ParseResult<u64> {
        let location = self.location();
        let digits = self.peek_word(0).filter(|w| w.bytes().all(|b| b.is_ascii_digit()));
        let Some(digits) = digits else {
            return Err(self.expected(what, format!("Use a whole number from {min} to {max}.")));
        };
        self.skip();
        let side = match digits.parse() {
            Ok(number) if number < min => "small",
            Ok(number) if number <= max => return Ok(number),
            _ => "large",
        };
        let message = format!("{digits} is too {side}.");
        Err(self.error(location, message, format!("The range is {min} to {max}.")))
    }

    /// Takes a quoted string. Returns its token, so that an error can point inside it.
    pub(crate) fn quoted(&mut self, what: &str) -> ParseResult<Token<'a>> {
        match self.peek(0) {
            Some(token) if token.kind == TokenKind::Quoted => {
                self.skip();
                Ok(token)
            }
            _ => Err(self.expected(what, "Put the text in double quotes: \"...\".")),
        }
    }

    /// Replaces each remaining token with the tokens that `split` returns for it.
    pub(crate) fn split_rest(&mut self, split: impl Fn(Token<'a>) -> Vec<Token<'a>>) {
        let before = self.tokens.len();
        let rest = self.tokens.split_off(self.next.min(before));
        self.tokens.extend(rest.into_iter().flat_map(split));
        // The caret is the last token, so it moves by the number of tokens added.
        self.caret = self.caret.saturating_add(self.tokens.len() - before);
    }
}

/// A token's source for an error message, cut off after 40 characters.
fn abbreviated(token: &Token) -> String {
    let mut out: String = token.raw.chars().take(40).collect();
    if out.len() < token.raw.len() {
        out.push('…');
    }
    out
}
