//! Scenarios whose nodes run the user's own program.
//!
//! Each line of the program begins with `|`, so no tool that reads a scenario line by line can take
//! it for anything else.

use super::diagnose::Diagnostic;
use super::lex::is_blank;
use super::tree::{Action, Kind, Name, NodeName, Scenario, Value};
use super::validate::Line;
use crate::declare::{Declaration, NodeKind};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

const BAR: &str = "|";

impl NodeKind {
    /// As a declaration's first role, this says that the nodes run the scenario's program. They are
    /// then numbered from `n0`, and the parameters `concurrency` and `clients` count the clients.
    pub const GUEST: NodeKind = NodeKind { prefix: 'n', name: "guest node" };

    /// The services that Maelstrom addresses by a word. Their prefixes cannot be typed.
    pub const NAMED_SERVICES: &[NodeKind] = &[
        NodeKind { prefix: '\u{e000}', name: "lin-kv" },
        NodeKind { prefix: '\u{e001}', name: "seq-kv" },
        NodeKind { prefix: '\u{e002}', name: "lww-kv" },
        NodeKind { prefix: '\u{e003}', name: "lin-tso" },
    ];
}

impl Declaration {
    /// Whether its nodes run the scenario's program. See `NodeKind::GUEST`.
    pub const fn has_guests(&self) -> bool {
        matches!(self.roles, [first, ..] if crate::declare::same(first.name, NodeKind::GUEST.name))
    }

    /// The name of the server with this index, counted from 0.
    pub fn server(&self, index: u16) -> Name {
        let prefix = self.roles.first().map_or('n', |role| role.prefix);
        Name { prefix, number: index + u16::from(!self.has_guests()) }
    }
}

impl Scenario {
    /// The lines of the program, each with its line number in the scenario.
    pub fn program(&self) -> impl Iterator<Item = (u32, &str)> {
        self.lines().filter_map(|(line, kind)| match kind {
            Kind::Program(code) => Some((line, code.as_str())),
            _ => None,
        })
    }

    /// The names of the run's nodes, by ID: servers, then services, then clients.
    pub fn node_names(&self, declaration: &Declaration) -> Vec<NodeName> {
        if let Some(roster) = self.roster() {
            return roster.node_names();
        }
        let servers = (0..self.nodes()).map(|it| Name { prefix: 'n', ..declaration.server(it) });
        let others = [self.services(declaration), self.client_names(declaration)];
        servers.map(NodeName::Numbered).chain(others.concat()).collect()
    }

    /// The names of the run's servers, in the order of their IDs.
    pub fn server_names(&self, declaration: &Declaration) -> Vec<NodeName> {
        match self.roster() {
            Some(roster) => roster.node_names()[..roster.servers().into()].to_vec(),
            None => (0..self.nodes()).map(|index| declaration.server(index).into()).collect(),
        }
    }

    /// The names of the run's clients, in the order of their IDs.
    pub fn client_names(&self, declaration: &Declaration) -> Vec<NodeName> {
        if let Some(roster) = self.roster() {
            return roster.node_names().split_off(roster.servers().into());
        }
        let lines = self.statements.iter().map(|statement| &statement.kind);
        let own = self.clients().map(|client| client.name);
        own.chain(generated_clients(declaration, self.nodes(), lines)).map(Into::into).collect()
    }
}

/// Parses a line of the program. Returns `None` for any other line.
pub(crate) fn read(source: &str) -> Option<Kind> {
    let code = source.trim_start_matches(is_blank).strip_prefix(BAR)?;
    let code = code.trim_prefix(' ').trim_end_matches('\r');
    Some(Kind::Program(code.into()))
}

/// The clients that exist without a `client` line.
pub(crate) fn generated_clients<'a, Lines: Iterator<Item = &'a Kind> + Clone>(
    declaration: &Declaration,
    nodes: u16,
    lines: Lines,
) -> impl Iterator<Item = Name> + use<Lines> {
    let count = |wanted: &str| {
        let parameter = declaration.parameters.iter().find(|it| it.name == wanted)?;
        let set = lines.clone().find_map(|line| match line {
            Kind::Set { node: None, name, value: Value::Count(count) } if name == wanted => {
                Some(*count)
            }
            _ => None,
        });
        Some(set.unwrap_or(parameter.default.0).min(parameter.range.1) as u16)
    };
    let per_node = || count("concurrency").map(|each| each.saturating_mul(nodes));
    let clients = count("clients").filter(|count| *count > 0).or_else(per_node);
    let clients = clients.filter(|_| declaration.has_guests()).unwrap_or(0);
    (1..=clients).map(|number| Name { prefix: 'c', number })
}

/// Rejects a line of a program if the protocol runs none, and a line that cannot be used with a
/// program if it does.
pub(crate) fn validate(declaration: &Declaration, number: u32, line: &Line) -> Option<Diagnostic> {
    let kind = &line.statement.kind;
    let (message, hint) = match kind {
        _ if !declaration.has_guests() => {
            let hint = match kind {
                Kind::Program(_) => "Lines that begin with | need “protocol maelstrom”.",
                Kind::Module(_) => "A module needs “protocol maelstrom”.",
                _ => return None,
            };
            (format!("{} does not run a program.", declaration.title), hint)
        }
        Kind::At { action: Action::Adversary(_), .. }
        | Kind::When { then: Action::Adversary(_), .. } => (
            "the adversary cannot play against your own program.".into(),
            "It copies the nodes at every step, and a program cannot be copied. Use chaos instead.",
        ),
        Kind::Client { .. } => (
            "the workload creates the clients of this protocol.".into(),
            "Choose their number with “set concurrency 2” or “set clients 4”.",
        ),
        Kind::Set { node: Some(_), .. } => {
            ("this parameter cannot be set for a single node.".into(), "Remove the node's name.")
        }
        _ => return None,
    };
    Some(Diagnostic::new(number, line.head, message, hint))
}

/// Returns the scenario `text` with `source` as its program. The program replaces the existing one,
/// or goes at the end if there is none.
pub fn set_program(text: &str, source: &str) -> String {
    let ending = if text.contains("\r\n") { "\r\n" } else { "\n" };
    let mut program = String::new();
    for code in source.replace("\r\n", "\n").replace('\r', "\n").lines() {
        program += &format!("{BAR}{}{code}{ending}", if code.is_empty() { "" } else { " " });
    }
    let (mut out, mut program) = (String::new(), Some(program));
    for line in text.split_inclusive('\n') {
        match read(line) {
            Some(_) => out.extend(program.take()),
            None => out += line,
        }
    }
    if let Some(program) = program {
        if !out.is_empty() && !out.ends_with('\n') {
            out += ending;
        }
        out += &program;
    }
    out
}
