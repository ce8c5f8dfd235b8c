//! Looks up a scenario's settings, with their defaults, and its lines by kind. Nothing is validated
//! here, because `parse` has already done that.

use super::protocol_line::{DEFAULT_NODES, ProtocolLine};
use super::tree::*;
use crate::declare::{Declaration, Given, Parameter, Unit};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// A client, as its line declares it.
#[derive(Clone, Copy, Debug)]
pub struct ClientLine<'a> {
    /// The number of its line, from 1.
    pub line: u32,
    /// The client's name, such as `c1`.
    pub name: Name,
    /// The server that it contacts first.
    pub at: Option<Name>,
    /// The time between its operations, in µs. With `None`, it acts only when another line gives it
    /// an operation.
    pub every_us: Option<u64>,
    /// The operations from which it picks one at random each time.
    pub operations: &'a [OperationCall],
}

impl Scenario {
    /// Every line with its number, from 1.
    pub fn lines(&self) -> impl Iterator<Item = (u32, &Kind)> {
        (1u32..).zip(&self.statements).map(|(number, statement)| (number, &statement.kind))
    }

    fn find<'a, T>(&'a self, mut what: impl FnMut(&'a Kind) -> Option<T>) -> Option<T> {
        self.statements.iter().find_map(|statement| what(&statement.kind))
    }

    /// The title, or an empty string if there is none.
    pub fn title(&self) -> &str {
        self.find(|kind| match kind {
            Kind::Title(title) => Some(title.as_str()),
            _ => None,
        })
        .unwrap_or("")
    }

    /// The `protocol` line, with its number.
    pub fn protocol_line(&self) -> Option<(u32, &ProtocolLine)> {
        self.lines().find_map(|(number, kind)| match kind {
            Kind::Protocol(line) => Some((number, line)),
            _ => None,
        })
    }

    /// The protocol's canonical name, even if the scenario uses another of its names.
    pub fn protocol(&self) -> &str {
        self.protocol_line().map_or("", |(_, line)| &line.name)
    }

    /// The names of the bugs that are switched on.
    pub fn bugs(&self) -> &[String] {
        self.protocol_line().map_or(&[], |(_, line)| &line.bugs)
    }

    /// The number of servers. The default is 3, or the closest number that the protocol allows.
    pub fn nodes(&self) -> u16 {
        self.find(|kind| match kind {
            Kind::Nodes(nodes) => Some(*nodes),
            _ => None,
        })
        .unwrap_or_else(|| {
            self.protocol_line().map_or(DEFAULT_NODES, |(_, line)| line.default_nodes)
        })
    }

    /// The seed. The default is 1.
    pub fn seed(&self) -> u64 {
        self.find(|kind| match kind {
            Kind::Seed(seed) => Some(*seed),
            _ => None,
        })
        .unwrap_or(1)
    }

    /// The time at which the run ends, in µs, or `None` if there is no `end` line.
    pub fn end_us(&self) -> Option<u64> {
        // A run asks at every step, and this line usually comes after thousands of others.
        self.statements.iter().rev().find_map(|statement| match statement.kind {
            Kind::End(us) => Some(us),
            _ => None,
        })
    }

    /// The initial link settings in the order of their lines, each with its link or with `None` for
    /// all links.
    pub fn network(&self) -> impl Iterator<Item = (Option<&Link>, LinkSetting)> {
        self.statements.iter().filter_map(|statement| match &statement.kind {
            Kind::Network { link, setting } => Some((link.as_ref(), *setting)),
            _ => None,
        })
    }

    /// The initial latency of every link that has no setting of its own. The default is
    /// `20ms..40ms`, and `250us..750us` for a design.
    pub fn latency(&self) -> Range {
        let general = |(link, setting): (Option<&Link>, LinkSetting)| match setting {
            LinkSetting::Latency(range, _) if link.is_none() => Some(range),
            _ => None,
        };
        let (low, high) = if self.is_design() { (250, 750) } else { (20_000, 40_000) };
        self.network().find_map(general).unwrap_or(Range { low, high })
    }

    /// The initial value of one setting, for one link or with `None` for all links. `kind` selects
    /// the setting by its variant, and its value is ignored.
    ///
    /// A link's own setting takes precedence over the one for all links, and that over the default.
    pub fn initial_link_setting(&self, link: Option<&Link>, kind: LinkSetting) -> LinkSetting {
        let same =
            |other: &LinkSetting| core::mem::discriminant(other) == core::mem::discriminant(&kind);
        let declared = |of: Option<&Link>| {
            self.network()
                .find(|(link, setting)| *link == of && same(setting))
                .map(|(_, setting)| setting)
        };
        declared(link).or(declared(None)).unwrap_or(match kind {
            LinkSetting::Latency(..) => LinkSetting::Latency(self.latency(), Spread::Uniform),
            LinkSetting::Loss(_) => LinkSetting::Loss(0),
            LinkSetting::Duplicate(_) => LinkSetting::Duplicate(0),
            LinkSetting::Reorder(_) => LinkSetting::Reorder(0),
            LinkSetting::Bandwidth(_) => LinkSetting::Bandwidth(0),
            LinkSetting::Fifo(_) => LinkSetting::Fifo(false),
        })
    }

    /// The `chaos` line, with its number.
    pub fn chaos(&self) -> Option<(u32, &Chaos)> {
        self.lines().find_map(|(line, kind)| match kind {
            Kind::Chaos(chaos) => Some((line, chaos)),
            _ => None,
        })
    }

    /// How long one sync of a disk takes. The default is `1ms..3ms`.
    pub fn disk(&self) -> Range {
        self.find(|kind| match kind {
            Kind::Disk(range) => Some(*range),
            _ => None,
        })
        .unwrap_or(Range { low: 1_000, high: 3_000 })
    }

    /// The value of a parameter, if the scenario sets it or names a mode that does.
    pub fn parameter(&self, wanted: &str) -> Option<Value> {
        self.set_value(None, wanted).or_else(|| {
            let mode = self.protocol_line()?.1.mode.as_ref().filter(|it| it.parameter == wanted)?;
            match super::parse::kind_of(&format!("set {wanted} {}", mode.value))? {
                Kind::Set { value, .. } => Some(value),
                _ => None,
            }
        })
    }

    /// The value of a parameter, if the scenario sets it for this node alone.
    pub fn parameter_of(&self, node: Name, wanted: &str) -> Option<Value> {
        self.set_value(Some(node), wanted)
    }

    fn set_value(&self, of: Option<Name>, wanted: &str) -> Option<Value> {
        self.find(|kind| match kind {
            Kind::Set { node, name, value } if *node == of && name == wanted => Some(value.clone()),
            _ => None,
        })
    }

    /// The word that a choice parameter has, which may be its default. It is empty if the protocol
    /// has no such choice.
    pub fn choice(&self, name: &str, declaration: &Declaration) -> &'static str {
        let parameter = declaration.parameters.iter().find(|it| it.name == name);
        let Some(it @ Parameter { unit: Unit::Choice(words), .. }) = parameter else { return "" };
        let (index, _) = self.parameter(name).map_or(it.default, |value| value.numbers(it));
        words.get(index as usize).copied().unwrap_or_default()
    }

    /// Whether all these choice parameters have these words.
    pub fn meets(&self, given: Given, declaration: &Declaration) -> bool {
        given.iter().all(|(name, word)| self.choice(name, declaration) == *word)
    }

    /// The nodes that have `set` lines of their own.
    pub fn nodes_with_parameters(&self) -> Vec<Name> {
        let mut nodes = Vec::new();
        for (_, kind) in self.lines() {
            if let Kind::Set { node: Some(node), .. } = kind
                && !nodes.contains(node)
            {
                nodes.push(*node);
            }
        }
        nodes
    }

    /// The clients that `client` lines declare, in the order of those lines.
    pub fn clients(&self) -> impl Iterator<Item = ClientLine<'_>> {
        self.lines().filter_map(|(line, kind)| match kind {
            Kind::Client { name, at, every_us, operations } => {
                Some(ClientLine { line, name: *name, at: *at, every_us: *every_us, operations })
            }
            _ => None,
        })
    }

    /// The terms of the entries in a node's initial log, which is empty by default.
    pub fn starting_log(&self, wanted: Name) -> &[u64] {
        self.find(|kind| match kind {
            Kind::Log { node, terms } if *node == wanted => Some(terms.as_slice()),
            _ => None,
        })
        .unwrap_or(&[])
    }
}

#[cfg(test)]
mod tests {
    use super::super::sample::{RAFT, SCENARIOS};
    use super::super::{name, parse};
    use super::*;

    fn read(text: &str) -> Scenario {
        parse(text, &[&RAFT]).expect("parses")
    }

    #[test]
    fn defaults() {
        let bare = read("protocol raft\n");
        let n1 = name("n1").unwrap();
        assert_eq!((bare.title(), bare.protocol(), bare.bugs().len()), ("", "raft", 0));
        assert_eq!((bare.nodes(), bare.seed(), bare.end_us()), (3, 1, None));
        assert_eq!(bare.latency(), Range { low: 20_000, high: 40_000 });
        assert_eq!((bare.network().count(), bare.chaos()), (0, None));
        assert_eq!(bare.disk(), Range { low: 1_000, high: 3_000 });
        assert_eq!((bare.parameter("heartbeat"), bare.clients().count()), (None, 0));
        assert!(bare.starting_log(n1).is_empty());
    }

    #[test]
    fn settings_are_looked_up() {
        let (n1, n2, n3) = (name("n1").unwrap(), name("n2").unwrap(), name("n3").unwrap());
        let failover = read(SCENARIOS[0]);
        assert_eq!(failover.title(), "The leader dies mid-write");
        assert_eq!(
            (failover.nodes(), failover.seed(), failover.end_us()),
            (5, 42, Some(4_000_000))
        );
        assert_eq!(
            failover.clients().next().map(|c| (c.line, c.every_us)),
            Some((6, Some(100_000)))
        );
        let lossy = read(SCENARIOS[1]);
        assert_eq!(lossy.bugs(), ["forget-vote", "forget-term"]);
        let all: Vec<(Option<&Link>, LinkSetting)> = lossy.network().collect();
        assert_eq!(all[0], (None, LinkSetting::Loss(10_000)));
        assert_eq!(all[1], (Some(&Link::new(n1, n2)), LinkSetting::Loss(5_000)));
        assert_eq!(all[3], (Some(&Link::new(n2, n3)), LinkSetting::Duplicate(2_500)));
        assert_eq!(lossy.parameter("batch"), Some(Value::Count(8)));
        assert_eq!(read(SCENARIOS[2]).starting_log(n2), [1, 1, 2, 2]);
    }
}
