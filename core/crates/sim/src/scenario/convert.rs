//! Converts between the released syntax tree and the typed form in [`language`]. This is the only
//! code that knows how the released tree stores what it has no variant for:
//!
//! | Typed form | Released form |
//! |---|---|
//! | A line of a design | [`Kind::Set`](ast::Kind::Set) with its canonical text, behind [`DESIGN_MARK`] |
//! | A line of a program, or a module | `Kind::Set` under the name [`PROGRAM`] or [`MODULE`] |
//! | A parameter of one node | `Kind::Set` under a name such as `n3 pre-vote` |
//! | A mode, or a default number of nodes | Words after the protocol's name, as in `saga 4` |
//! | A `set` action | [`Action::Tell`](ast::Action::Tell), with its text as the command |
//! | `isolate db` | A partition with one group |
//! | `cut n1->n2 append` | Dropping the message with number 0 |
//! | A comparison | Its canonical text, as the name of a check or the value of a field |
//! | A goal that only counts events | The property `answered 0` |
//! | `k*` | The number 0 |
//! | `lin-kv` | A private-use character as the letter |
//! | A name in a design | Its 33-bit hash, which prints as a placeholder such as `@1f2e3d4c5` |

use super::ast;
use crate::declare::{Mode, NodeKind};
use crate::design::Roster;
use crate::draw::mix;
use crate::language::{self, Dialect, *};
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use alloc::{format, vec};

/// No parameter or command can have a name that begins like one of these three.
const DESIGN_MARK: char = ':';
const PROGRAM: &str = "|";
const MODULE: &str = "|module";

/// The first character of the two private-use planes, which hold 17 bits of a hash.
const FIRST_PREFIX: u32 = 0xf_0000;
const HASH_BITS: u32 = 33;
/// The length of a placeholder: `@` and nine hexadecimal digits.
const PLACEHOLDER_BYTES: usize = 10;

/// A part of the typed form, and its counterpart in the released tree.
pub(crate) trait Convert: Sized {
    type Released;

    fn raise(&self) -> Self::Released;

    /// `design` is the roster of the scenario's design, if that is known. Without it, the design's
    /// names remain placeholders.
    fn lower(released: &Self::Released, design: Option<&Roster>) -> Self;
}

macro_rules! shared {
    ($($type:ty),*) => {$(
        impl Convert for $type {
            type Released = $type;

            fn raise(&self) -> $type {
                Clone::clone(self)
            }

            fn lower(released: &$type, _: Option<&Roster>) -> $type {
                Clone::clone(released)
            }
        }
    )*};
}
shared!(bool, i32, i64, u16, u32, u64, String, Name, Range, Timing, Failures, LinkSetting, Chaos);
shared!(OperationCall, CommandCall, Fate, Caption, Adversary, DiskFault);

impl<T: Convert> Convert for Option<T> {
    type Released = Option<T::Released>;

    fn raise(&self) -> Self::Released {
        self.as_ref().map(T::raise)
    }

    fn lower(released: &Self::Released, design: Option<&Roster>) -> Self {
        released.as_ref().map(|it| T::lower(it, design))
    }
}

impl<T: Convert> Convert for Vec<T> {
    type Released = Vec<T::Released>;

    fn raise(&self) -> Self::Released {
        self.iter().map(T::raise).collect()
    }

    fn lower(released: &Self::Released, design: Option<&Roster>) -> Self {
        released.iter().map(|it| T::lower(it, design)).collect()
    }
}

impl<A: Convert, B: Convert> Convert for (A, B) {
    type Released = (A::Released, B::Released);

    fn raise(&self) -> Self::Released {
        (self.0.raise(), self.1.raise())
    }

    fn lower(released: &Self::Released, design: Option<&Roster>) -> Self {
        (A::lower(&released.0, design), B::lower(&released.1, design))
    }
}

/// Converts a struct field by field, or an enum variant by variant. The arms after `raise` and
/// `lower` are tried first.
macro_rules! convert {
    (struct $type:ident { $($field:ident),* }) => {
        impl Convert for $type {
            type Released = ast::$type;

            fn raise(&self) -> ast::$type {
                ast::$type { $($field: self.$field.raise()),* }
            }

            fn lower(released: &ast::$type, design: Option<&Roster>) -> $type {
                $type { $($field: Convert::lower(&released.$field, design)),* }
            }
        }
    };
    (
        enum $type:ident {
            $($variant:ident $(($($item:ident),*))? $({ $($field:ident),* })?),* $(,)?
        }
        raise { $($raise:tt)* }
        lower($design:ident) { $($lower:tt)* }
    ) => {
        impl Convert for $type {
            type Released = ast::$type;

            fn raise(&self) -> ast::$type {
                match self {
                    $($raise)*
                    $($type::$variant $(($($item),*))? $({ $($field),* })? => ast::$type::$variant
                        $(($($item.raise()),*))? $({ $($field: $field.raise()),* })?,)*
                }
            }

            fn lower(released: &ast::$type, $design: Option<&Roster>) -> $type {
                match released {
                    $($lower)*
                    $(ast::$type::$variant $(($($item),*))? $({ $($field),* })? => $type::$variant
                        $(($(Convert::lower($item, $design)),*))?
                        $({ $($field: Convert::lower($field, $design)),* })?,)*
                }
            }
        }
    };
}

convert!(struct Statement { kind, comment });
convert!(struct Link { from, to });
convert!(struct MessageName { link, kind, count });
convert!(struct EventName { name, of });
convert!(struct Goal { text, reached });

convert! {
    enum Selector { Names(names), Leader, OldLeader, Follower, Majority, Random, All }
    raise {}
    lower(design) {}
}

convert! {
    enum Expectation { Finally(p), At(p, time), Within(p, span, event), Violated(check, by) }
    raise {}
    lower(design) {}
}

convert! {
    enum Kind {
        Blank, Title(text), Nodes(count), Seed(seed), Disk(range), Timing(model), Failures(model),
        Client { name, at, every_us, operations }, Log { node, terms }, At { time_us, action },
        Fate { fate, message }, When { event, again, by_us, then }, Chaos(chaos),
        Expect(expectation), Goal(goal), Always(property), Never(property), End(time),
    }
    raise {
        Kind::Protocol(line) => {
            ast::Kind::Protocol { name: raise_protocol(line), bugs: line.bugs.clone() }
        }
        Kind::Network { link, setting } => ast::Kind::Network { link: link.raise(), law: *setting },
        Kind::Set { node, name, value } => ast::Kind::Set {
            name: node.map_or(name.clone(), |node| format!("{node} {name}")),
            value: value.clone(),
        },
        Kind::Design(line) => text_line(&format!("{DESIGN_MARK}{}", line.head()), line.rest()),
        Kind::Program(code) => text_line(PROGRAM, code.clone()),
        Kind::Module(ModuleLine { path, arguments }) => {
            text_line(MODULE, arguments.iter().fold(path.clone(), |all, it| all + "\n" + it))
        }
    }
    lower(design) {
        ast::Kind::Protocol { name, bugs } => Kind::Protocol(lower_protocol(name, bugs)),
        ast::Kind::Network { link, law } => {
            Kind::Network { link: Convert::lower(link, design), setting: *law }
        }
        line if let Some(code) = line.code() => Kind::Program(code.into()),
        line if let Some(module) = line.module() => Kind::Module(module),
        line if let Some((head, rest)) = line.design_line()
            && let Some(kind) = Dialect::Design.kind_of(&format!("{head} {rest}")) => kind,
        ast::Kind::Set { name, value } => match split_parameter(name) {
            (None, _) => Kind::Set { node: None, name: name.clone(), value: value.clone() },
            (node, name) => Kind::Set { node, name: name.into(), value: value.clone() },
        },
    }
}

convert! {
    enum Action {
        Crash(nodes), Kill(nodes), Restart(nodes), Pause(nodes, span), Suspend(nodes, span),
        Resume(nodes), Slow(nodes, by, span), Wipe(nodes), Disk(nodes, fault, span),
        Clog { a, b, both, span_us }, Network(link, setting), Cut { a, b, both }, Heal(link),
        HealCore, Partition(groups), Drift(nodes, ppm), Step(nodes, by), Slew(nodes, by, ppm),
        Timeout(nodes), Tell(nodes, call), Adversary(mode), Request(client, call),
        Fate(fate, message), Deliver(message), Say(caption),
    }
    raise {
        Action::Isolate(nodes) => ast::Action::Partition(vec![nodes.raise()]),
        Action::CutMessages(link, kind) => {
            let message = ast::MessageName { link: link.raise(), kind: kind.clone(), count: 0 };
            ast::Action::Fate(Fate::Drop, message)
        }
        Action::HoldCopy(message) => text_command(None, format!("{HOLD_COPY}{message}")),
        Action::Set { node, name, value } => text_command(*node, format!("set {name} {value}")),
        Action::ChangeDesign(change) => text_command(None, format!("{DESIGN_MARK}{change}")),
    }
    lower(design) {
        ast::Action::Partition(groups) if let [nodes] = &groups[..] => {
            Action::Isolate(Convert::lower(nodes, design))
        }
        ast::Action::Fate(Fate::Drop, message) if message.is_whole_kind() => {
            Action::CutMessages(Convert::lower(&message.link, design), message.kind.clone())
        }
        ast::Action::Tell(_, call) if let Some(action) = lower_held_copy(call) => action,
        ast::Action::Tell(nodes, call) if let Some(action) = lower_setting(nodes, call) => action,
    }
}

convert! {
    enum Reached { Violated(check), Holds(property, after) }
    raise {
        Reached::After(count, event) => {
            ast::Reached::Holds(ast::Property::Answered(0), Some((*count, event.raise())))
        }
    }
    lower(design) {
        ast::Reached::Holds(ast::Property::Answered(0), Some((count, event))) => {
            Reached::After(*count, Convert::lower(event, design))
        }
    }
}

convert! {
    enum Property {
        Check(name), Leader(node), NoLeader, Committed(count), Progress, Answered(count),
        Field { node, field, value },
    }
    raise {
        it @ (Property::Total(..) | Property::Messages(..) | Property::Threshold(_)) => {
            ast::Property::Check(it.to_string())
        }
    }
    lower(design) {
        ast::Property::Check(text) if let Some(it) = lower_comparison(text, design.is_some()) => it,
    }
}

impl Convert for FieldValue {
    type Released = String;

    fn raise(&self) -> String {
        self.to_string()
    }

    fn lower(text: &String, _: Option<&Roster>) -> FieldValue {
        let compared = super::Comparison::parse(text).map(|it| FieldValue::Compared(it.lower()));
        compared.unwrap_or_else(|| FieldValue::Is(Literal::parse(text)))
    }
}

impl Convert for NodeName {
    type Released = Name;

    fn raise(&self) -> Name {
        match self {
            NodeName::Numbered(name) => *name,
            NodeName::Every(prefix) => Name { prefix: *prefix, number: 0 },
            NodeName::Service(name) => {
                let service = NodeKind::NAMED_SERVICES.iter().find(|it| it.name == *name);
                Name { prefix: service.map_or(char::MAX, |it| it.prefix), number: 1 }
            }
            NodeName::Part(name) => Name::in_design(name),
        }
    }

    fn lower(&name: &Name, design: Option<&Roster>) -> NodeName {
        if name.prefix.is_ascii() && !name.is_wildcard() {
            NodeName::Numbered(name)
        } else if let Some(it) = NodeKind::NAMED_SERVICES.iter().find(|it| it.prefix == name.prefix)
        {
            NodeName::Service(it.name)
        } else if let Some(high) = u32::from(name.prefix).checked_sub(FIRST_PREFIX) {
            let placeholder = || NodeName::part(&format!("@{high:05x}{:04x}", name.number));
            design.and_then(|roster| unhash(roster, name)).map_or_else(placeholder, NodeName::part)
        } else if name.is_wildcard() {
            NodeName::Every(name.prefix)
        } else {
            NodeName::Numbered(name)
        }
    }
}

impl From<Name> for NodeName {
    fn from(name: Name) -> NodeName {
        NodeName::lower(&name, None)
    }
}

impl From<&NodeName> for Name {
    fn from(name: &NodeName) -> Name {
        name.raise()
    }
}

impl From<&ast::Scenario> for Scenario {
    fn from(released: &ast::Scenario) -> Scenario {
        let lower = |design| Scenario::new(Convert::lower(&released.statements, design));
        let unnamed = lower(None);
        let roster = unnamed.roster();
        if roster.is_some() { lower(roster.as_ref()) } else { unnamed }
    }
}

impl From<&Scenario> for ast::Scenario {
    fn from(scenario: &Scenario) -> ast::Scenario {
        ast::Scenario { statements: scenario.statements.raise() }
    }
}

/// A part of a scenario does not know its design, so the design's names become placeholders.
macro_rules! from_both_ways {
    ($($type:ident),*) => {$(
        impl From<&ast::$type> for $type {
            fn from(released: &ast::$type) -> $type {
                $type::lower(released, None)
            }
        }

        impl From<&$type> for ast::$type {
            fn from(typed: &$type) -> ast::$type {
                typed.raise()
            }
        }
    )*};
}
from_both_ways!(Kind, Action, Selector);

// ---- lines and actions that are stored as text ----

fn text_line(name: &str, text: String) -> ast::Kind {
    ast::Kind::Set { name: name.into(), value: Value::Word(text) }
}

fn text_command(node: Option<Name>, name: String) -> ast::Action {
    let nodes = node.map_or(ast::Selector::All, |node| ast::Selector::Names(vec![node]));
    ast::Action::Tell(nodes, CommandCall { name, arguments: Vec::new() })
}

/// How the text of an [`Action::HoldCopy`] begins. No command's name has a space.
const HOLD_COPY: &str = "hold copy of ";

fn lower_held_copy(call: &CommandCall) -> Option<Action> {
    let text = Some(&call.name).filter(|name| name.starts_with(HOLD_COPY))?;
    match Dialect::Numbered.kind_of(&format!("at 0s {text}"))? {
        Kind::At { action, .. } => Some(action),
        _ => None,
    }
}

fn lower_setting(nodes: &ast::Selector, call: &CommandCall) -> Option<Action> {
    let (dialect, text) = match call.name.strip_prefix(DESIGN_MARK) {
        Some(text) => (Dialect::Design, text),
        None => (Dialect::Numbered, call.name.strip_prefix("set ")?),
    };
    let Kind::At { mut action, .. } = dialect.kind_of(&format!("at 0s set {text}"))? else {
        return None;
    };
    if let (Action::Set { node, .. }, ast::Selector::Names(names)) = (&mut action, nodes) {
        *node = names.first().copied();
    }
    Some(action)
}

/// A text such as `p99 < 300ms` is a threshold in a design, and a total anywhere else.
fn lower_comparison(text: &str, is_design: bool) -> Option<Property> {
    let threshold = || match Dialect::Design.kind_of(&format!("always {text}"))? {
        Kind::Always(property @ Property::Threshold(_)) => Some(property),
        _ => None,
    };
    let total = || Total::compared_in(text).map(|(total, it)| Property::Total(total, it.lower()));
    let messages = || {
        let (count, comparison) = super::MessageCount::compared_in(text)?;
        Some(Property::Messages(count.kind.map(String::from), comparison.lower()))
    };
    text.find(OPERATOR_CHARS)?;
    is_design.then(threshold).flatten().or_else(total).or_else(messages).or_else(threshold)
}

/// A mode that the released table lacks is spelled out, as in `commit 4pc=variant=four-phase`.
fn raise_protocol(line: &ProtocolLine) -> String {
    let mut stored = line.name.clone();
    if let Some(ImpliedSetting { mode, parameter, value }) = &line.mode {
        stored += &match released_mode(mode) {
            Some(known) if Some(&known) == line.mode.as_ref() => format!(" {mode}"),
            _ => format!(" {mode}={parameter}={value}"),
        };
    }
    if line.default_nodes != DEFAULT_NODES {
        stored += &format!(" {}", line.default_nodes);
    }
    stored
}

fn lower_protocol(stored: &str, bugs: &[String]) -> ProtocolLine {
    let mut line = ProtocolLine::new(protocol_name(stored), bugs);
    for word in stored.split(' ').skip(1) {
        match word.split('=').collect::<Vec<_>>()[..] {
            [mode, parameter, value] => {
                let [mode, parameter, value] = [mode, parameter, value].map(String::from);
                line.mode = Some(ImpliedSetting { mode, parameter, value });
            }
            _ if let Ok(nodes) = word.parse() => line.default_nodes = nodes,
            _ => line.mode = released_mode(word),
        }
    }
    line
}

fn released_mode(name: &str) -> Option<ImpliedSetting> {
    Mode::named(name).map(ImpliedSetting::of)
}

pub(super) fn protocol_name(stored: &str) -> &str {
    stored.split(' ').next().unwrap_or_default()
}

/// Splits the name of a `set` line into the node that it is for, if any, and the parameter.
pub fn split_parameter(name: &str) -> (Option<Name>, &str) {
    match name.split_once(' ') {
        Some((node, parameter)) => (language::name(node), parameter),
        None => (None, name),
    }
}

impl ast::Kind {
    fn text(&self) -> Option<(&str, &str)> {
        let ast::Kind::Set { name, value: Value::Word(text) } = self else { return None };
        Some((name, text))
    }

    /// If this is a `part`, `request`, `on` or `set` line of a design, the words that no other line
    /// may begin with, and the rest: `set app instances` and `3`.
    pub fn design_line(&self) -> Option<(&str, &str)> {
        self.text().and_then(|(name, rest)| Some((name.strip_prefix(DESIGN_MARK)?, rest)))
    }

    /// The code, if this is a line of the program.
    pub fn code(&self) -> Option<&str> {
        self.text().filter(|(name, _)| *name == PROGRAM).map(|(_, code)| code)
    }

    /// The module, if this is a `module` line.
    pub fn module(&self) -> Option<ModuleLine> {
        let mut words = self.text().filter(|(name, _)| *name == MODULE)?.1.split('\n');
        Some(ModuleLine::new(words.next()?.into(), words.map(String::from).collect()))
    }
}

impl ast::MessageName {
    /// Whether this selects every message of its type on its link, as `cut n1->n2 append` does.
    pub fn is_whole_kind(&self) -> bool {
        self.count == 0
    }
}

// ---- names ----

impl Name {
    /// The key of a design's part, region or instance. Like `n3`, it stays the same when other nodes
    /// are added or removed, and so do the node's random numbers.
    pub fn in_design(text: &str) -> Name {
        let hash = || text.bytes().fold(1, |hash, byte| mix(hash ^ u64::from(byte)));
        of_placeholder(text).unwrap_or_else(|| of_hash(hash()))
    }

    /// Whether this stands for a wildcard such as `k*`.
    pub const fn is_wildcard(self) -> bool {
        self.number == 0 && self.prefix != 'n'
    }

    /// Whether this name or wildcard selects that node.
    pub fn selects(self, node: Name) -> bool {
        self == node || self.is_wildcard() && self.prefix == node.prefix
    }
}

fn of_hash(hash: u64) -> Name {
    let high = (hash % (1 << HASH_BITS)) >> u16::BITS;
    let prefix = char::from_u32(FIRST_PREFIX + high as u32).unwrap_or(char::MAX);
    // The number 0 would make it a wildcard.
    Name { prefix, number: (hash as u16).max(1) }
}

fn of_placeholder(text: &str) -> Option<Name> {
    let digits = text.strip_prefix('@').filter(|_| text.len() == PLACEHOLDER_BYTES)?;
    u64::from_str_radix(digits, 16).ok().map(of_hash)
}

fn unhash(roster: &Roster, key: Name) -> Option<&str> {
    roster.all_names().find(|name| Name::in_design(name) == key)
}

/// Whether a word is a placeholder. A program can print a released action and hand the text back,
/// so the parser accepts these as a design's names.
pub(crate) fn is_placeholder(word: &str) -> bool {
    of_placeholder(word).is_some()
}

/// The author's name for a placeholder.
pub(crate) fn placeholder_name<'a>(roster: &'a Roster, word: &str) -> Option<&'a str> {
    unhash(roster, of_placeholder(word)?)
}

/// Replaces each placeholder in a text with the author's name.
pub(super) fn spell(roster: &Roster, text: &str) -> String {
    let (mut out, mut rest) = (String::new(), text);
    while let Some((before, after)) = rest.find('@').map(|at| rest.split_at(at)) {
        let name = after.get(..PLACEHOLDER_BYTES).and_then(|word| placeholder_name(roster, word));
        out.extend([before, name.unwrap_or("@")]);
        rest = after.split_at(if name.is_some() { PLACEHOLDER_BYTES } else { 1 }).1;
    }
    out + rest
}
