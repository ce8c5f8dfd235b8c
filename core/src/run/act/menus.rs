//! The context menus of a node, a link, a message and the whole network. The possible entries are
//! in tables, and the code picks those that apply at the cursor. It has nothing for any one
//! protocol.

use crate::declare::{CommandArgument, Family};
use crate::language::{Action, Link, NodeName, Span, parse_action};
use crate::process::NodeId;
use crate::run::Run;
use crate::view::Status;
use crate::world::{Held, LinkSettings};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use happens_before_sim::design::{PartKind, Roster};

/// One entry of a menu.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct Choice {
    /// The submenu that contains it. Empty for the top level.
    pub group: String,
    /// The entry's label.
    pub label: String,
    /// The action to pass to [`Run::act`]. One that begins with `!` is a command for the player
    /// itself.
    pub action: String,
    /// What the fault models in the real world. Empty if the action is not a fault.
    pub models: &'static str,
    /// Why the fault is outside the protocol's fault model. Empty if the protocol tolerates it.
    pub beyond: &'static str,
}

// The conditions that a row can require, as bits.
const ALWAYS: u16 = 0;
const UP: u16 = 1;
const DOWN: u16 = 1 << 1;
const RUNNING: u16 = 1 << 2;
const PAUSED: u16 = 1 << 3;
const SERVER: u16 = 1 << 4;
const SLOW: u16 = 1 << 5;
const DRIFTS: u16 = 1 << 6;
const DISK_FAULTY: u16 = 1 << 7;
const HAS_RECORDS: u16 = 1 << 8;
const CAN_TIME_OUT: u16 = 1 << 9;
const HAS_PEERS: u16 = 1 << 10;
const CUT: u16 = 1 << 11;
const FORWARD_OPEN: u16 = 1 << 12;
const BACKWARD_OPEN: u16 = 1 << 13;
const HELD: u16 = 1 << 14;
const DESIGN: u16 = 1 << 15;

/// A menu entry: (required conditions, submenu, label, action).
type Row = (u16, &'static str, &'static str, &'static str);

/// `{n}` is the node, and `{others}` is all other nodes, with services and clients.
const NODE: &[Row] = &[
    (DOWN, "", "Restart", "restart {n}"),
    (UP, "", "Crash (power cut)", "crash {n}"),
    (PAUSED, "", "Resume", "resume {n}"),
    (RUNNING, "", "Pause for 300 ms", "pause {n} for 300ms"),
    (HAS_PEERS, "", "Cut off", "partition {n} | {others}"),
    (DESIGN, "", "Cut off", "isolate {n}"),
    (CUT, "", "Heal the network", "heal"),
    (SLOW, "", "Restore full speed", "slow {n} by 0s"),
    (DRIFTS, "", "Stop the clock drift", "drift {n} 0ppm"),
    (DISK_FAULTY, "", "Repair the disk", "disk {n} sound"),
    (DESIGN | RUNNING, "Process", "Pause for 5 s", "pause {n} for 5s"),
    (UP, "Process", "Kill only the process", "kill {n}"),
    (RUNNING, "Process", "Pause until resumed", "pause {n}"),
    (RUNNING, "Process", "Put the machine to sleep for 500 ms", "suspend {n} for 500ms"),
    (UP, "Process", "Slow down by 5 ms per event", "slow {n} by 5ms"),
    (CAN_TIME_OUT, "Process", "Time out now", "timeout {n}"),
    (ALWAYS, "Clocks", "Clocks run 10% fast", "drift {n} 100000ppm"),
    (ALWAYS, "Clocks", "Clocks run 10% slow", "drift {n} -100000ppm"),
    (ALWAYS, "Clocks", "Wall clock jumps 5 s ahead", "step {n} by 5s"),
    (ALWAYS, "Clocks", "Wall clock jumps 5 s back", "step {n} by -5s"),
    (ALWAYS, "Clocks", "Wall clock slowly gains 20 ms", "slew {n} by 20ms"),
    (SERVER, "Disk", "Wipe its disk", "wipe {n}"),
    (SERVER, "Disk", "Saving takes 20 ms longer", "disk {n} slow by 20ms"),
    (SERVER, "Disk", "Saving fails", "disk {n} fails"),
    (SERVER, "Disk", "The disk is full", "disk {n} full"),
    (SERVER, "Disk", "A power cut leaves half a record", "disk {n} tears"),
    (SERVER | HAS_RECORDS, "Disk", "The last record is corrupted", "disk {n} corrupts last"),
    (SERVER, "Disk", "The disk only pretends to save", "disk {n} lies"),
];

/// `{a}` and `{b}` are the ends of the link.
const LINK: &[Row] = &[
    (ALWAYS, "", "Cut this link", "cut {a}--{b}"),
    (FORWARD_OPEN, "", "Cut only {a} to {b}", "cut {a}->{b}"),
    (BACKWARD_OPEN, "", "Cut only {b} to {a}", "cut {b}->{a}"),
    (ALWAYS, "", "Hold its messages for 500 ms", "clog {a}--{b} for 500ms"),
    (CUT, "", "Heal this link", "heal {a}--{b}"),
];

/// `{l}` is a space followed by one direction of a link, or empty for all links. `{range}` is the
/// scenario's latency, and `{long}` is ten times its maximum.
const LINK_SETTINGS: &[Row] = &[
    (ALWAYS, "", "Ten times the latency", "latency{l} {long}"),
    (DESIGN, "", "A latency of 200 ms", "latency{l} 200ms"),
    (ALWAYS, "", "Long-tailed latency", "latency{l} {range} heavy"),
    (ALWAYS, "", "Lose 20% of messages", "loss{l} 20%"),
    (ALWAYS, "", "Duplicate 20% of messages", "duplicate{l} 20%"),
    (ALWAYS, "", "Reorder 20% of messages", "reorder{l} 20%"),
    (ALWAYS, "", "Limit bandwidth to 2 KB/s", "bandwidth{l} 2KB/s"),
    (ALWAYS, "", "Deliver in order, like TCP", "order{l} fifo"),
];

const NETWORK: &[Row] = &[
    (CUT, "", "Heal the network", "heal"),
    (DOWN, "", "Restart all", "restart all"),
    (HAS_PEERS, "", "Partition the network…", "!partition"),
    (ALWAYS, "", "Add chaos (random faults)…", "!chaos"),
    (UP, "All nodes", "Crash all (power cut)", "crash all"),
    (UP, "All nodes", "Kill all processes", "kill all"),
    (RUNNING, "All nodes", "Pause all for 300 ms", "pause all for 300ms"),
];

/// `{m}` is the message.
const MESSAGE: &[Row] = &[
    (ALWAYS, "", "Drop it", "drop {m}"),
    (HELD, "", "Deliver it", "deliver {m}"),
    (RUNNING, "", "Hold it", "hold {m}"),
    (RUNNING, "", "Delay it by 50 ms", "delay {m} by 50ms"),
    (RUNNING, "", "Duplicate it", "duplicate {m}"),
];

fn fill(text: &str, words: &[(&str, &str)]) -> String {
    words.iter().fold(text.to_string(), |text, (placeholder, word)| text.replace(placeholder, word))
}

#[doc(hidden)]
impl Run {
    /// Adds the rows whose conditions hold and whose actions the scenario allows.
    fn offer(
        &self,
        menu: &mut Vec<Choice>,
        rows: &[Row],
        conditions: u16,
        group: &str,
        words: &[(&str, &str)],
    ) {
        for (needs, submenu, label, writes) in rows {
            if needs & conditions != *needs {
                continue;
            }
            let group = if submenu.is_empty() { group } else { submenu };
            self.choice(menu, group, fill(label, words), fill(writes, words));
        }
    }

    fn choice(&self, menu: &mut Vec<Choice>, group: &str, label: String, action: String) {
        let group = group.to_string();
        if action.starts_with('!') {
            if self.is_useful(&action) {
                menu.push(Choice { group, label, action, models: "", beyond: "" });
            }
            return;
        }
        let Some(parsed) = self.allowed(&action) else { return };
        let models = parsed.fault().map_or_default(|fault| fault.models);
        let beyond = self.why_untolerated(&parsed, Some(self.now_us));
        menu.push(Choice { group, label, action, models, beyond });
    }

    /// Parses an action. Returns `None` if it is invalid in this scenario, or if the timing or
    /// failure model forbids it.
    fn allowed(&self, line: &str) -> Option<Action> {
        let parsed = parse_action(line, &self.scenario, self.protocol.declaration).ok()?;
        self.world.model_allows(&parsed).is_ok().then_some(parsed)
    }

    /// Whether a command for the player can have an effect in this scenario. `!partition` asks the
    /// user for the sides, so this tries an arbitrary partition.
    fn is_useful(&self, action: &str) -> bool {
        match (action, self.names.as_slice()) {
            ("!partition", [a, b, ..]) => self.allowed(&format!("partition {a} | {b}")).is_some(),
            _ => true,
        }
    }

    /// What a name refers to: a node, or a design's part or region.
    fn target_named(&self, name: &str) -> Option<NodeName> {
        match self.world.kernel.roster() {
            Some(_) => Some(NodeName::part(name)),
            None => self.node_named(name).map(|id| self.world.kernel.node_name(id)),
        }
    }

    /// The actions for a design's part, region or instance: those that apply to any of its nodes.
    fn design_menu(&self, roster: &Roster, name: &str) -> Vec<Choice> {
        let conditions_of = |id: NodeId| {
            let kind = roster.design().parts[roster.instances()[id.index()].part].kind;
            let has_disk = matches!(kind, PartKind::Database | PartKind::Queue);
            self.conditions_of(id) & !(HAS_PEERS | if has_disk { 0 } else { SERVER })
        };
        let all = roster.nodes_of(name).into_iter().map(conditions_of);
        let mut menu = Vec::new();
        if let Some(conditions) = all.reduce(|any, conditions| any | conditions) {
            self.offer(&mut menu, NODE, conditions | DESIGN, "", &[("{n}", name)]);
        }
        menu
    }

    /// The conditions that hold for a node.
    fn conditions_of(&self, id: NodeId) -> u16 {
        let kernel = &self.world.kernel;
        let node = kernel.node(id);
        let is_follower_or_candidate = self.world.members.status(id).is_some_and(|status| {
            matches!(self.world.family(status.state), Family::Follows | Family::Seeks)
        });
        let is_server = !kernel.is_client(id);
        let mut conditions = match node.effective_status() {
            Status::Up => UP | RUNNING,
            Status::Paused => UP | PAUSED,
            Status::Down => DOWN,
        };
        for (holds, bit) in [
            (is_server, SERVER),
            (node.slow.0 > 0, SLOW),
            (node.clock.ppm() != 0, DRIFTS),
            (!node.disk.faults.is_empty(), DISK_FAULTY),
            (node.disk.safe > 0, HAS_RECORDS),
            (
                conditions & UP > 0
                    && is_server
                    && is_follower_or_candidate
                    && node.timers.iter().any(|t| t.armed),
                CAN_TIME_OUT,
            ),
            (kernel.nodes.len() > 1, HAS_PEERS),
            (self.is_cut() || !kernel.links.clogs.is_empty(), CUT),
        ] {
            conditions |= if holds { bit } else { 0 };
        }
        conditions
    }

    /// The actions that apply to the named node at the cursor. Empty if there is no such node.
    /// In a design, the name may also be that of a part or region.
    pub fn menu(&self, name: &str) -> Vec<Choice> {
        if let Some(roster) = self.world.kernel.roster() {
            return self.design_menu(roster, name);
        }
        let mut menu = Vec::new();
        let Some(id) = self.node_named(name) else { return menu };
        let others_among = |count: usize| -> Vec<&str> {
            self.names[..count].iter().map(String::as_str).filter(|other| *other != name).collect()
        };
        let words = [("{n}", name), ("{others}", &others_among(self.names.len()).join(" "))];
        let conditions = self.conditions_of(id);
        self.offer(&mut menu, NODE, conditions, "", &words);
        if conditions & (UP | SERVER) == UP | SERVER {
            self.add_commands(&mut menu, id, &others_among(self.world.kernel.servers.into()));
        }
        menu
    }

    /// Adds the operator's commands for a server, except those that it would ignore. A command that
    /// takes another server appears once for each of them.
    fn add_commands(&self, menu: &mut Vec<Choice>, id: NodeId, others: &[&str]) {
        let name = &self.names[id.index()];
        for (index, command) in (0..).zip(self.declaration().orders) {
            let about: &[&str] = match command.arguments {
                [] => &[""],
                [CommandArgument::Node] => others,
                // Commands that take numbers or lists must be written in the scenario.
                _ => continue,
            };
            for other in about {
                let argument = self.node_named(other).map(|other| u64::from(other.0));
                if self.world.members.ignores_command(id, index, argument.as_slice()).is_some() {
                    continue;
                }
                let label = command.label.replace("{n}", other);
                let action = format!("tell {name} {} {other}", command.name);
                self.choice(menu, "Commands", label, action.trim_end().to_string());
            }
        }
    }

    /// The actions that apply to the link between two named nodes, parts or regions at the cursor.
    pub fn link_menu(&self, a: &str, b: &str) -> Vec<Choice> {
        let mut menu = Vec::new();
        let (Some(from), Some(to)) = (self.target_named(a), self.target_named(b)) else {
            return menu;
        };
        // The first of several links stands for them all.
        let Some(&(first, second)) = self.world.kernel.links_between(&from, &to).first() else {
            return menu;
        };
        let links = &self.world.kernel.links;
        let cut = |from: NodeId, to: NodeId| links.cuts.contains(&(from.0, to.0));
        let (forward, backward) = (cut(first, second), cut(second, first));
        let clogged = links.clogged(first, second) || links.clogged(second, first);
        let mut conditions = if forward || backward || clogged { CUT } else { 0 };
        conditions |= if forward { 0 } else { FORWARD_OPEN };
        conditions |= if backward { 0 } else { BACKWARD_OPEN };
        let rows = if forward && backward { &LINK[3..] } else { LINK };
        self.offer(&mut menu, rows, conditions, "", &[("{a}", a), ("{b}", b)]);
        self.add_link_settings(
            &mut menu,
            Some((first, second)),
            Some(Link::new(from.clone(), to.clone())),
        );
        self.add_link_settings(&mut menu, Some((second, first)), Some(Link::new(to, from)));
        menu
    }

    /// The actions that apply to all links or all nodes at the cursor.
    pub fn network_menu(&self) -> Vec<Choice> {
        let kernel = &self.world.kernel;
        let all = (0..kernel.servers).map(|id| self.conditions_of(NodeId(id)));
        let mut menu = Vec::new();
        self.offer(&mut menu, NETWORK, all.fold(0, |any, conditions| any | conditions), "", &[]);
        self.add_link_settings(&mut menu, None, None);
        menu
    }

    /// Adds entries that change the settings of one direction of a link, or of all links, and
    /// entries that reset them to the scenario's initial values.
    fn add_link_settings(
        &self,
        menu: &mut Vec<Choice>,
        ends: Option<(NodeId, NodeId)>,
        link: Option<Link>,
    ) {
        let links = &self.world.kernel.links;
        let now: LinkSettings = ends.map_or(links.laws, |(from, to)| links.settings_of(from, to));
        let range = self.scenario.latency();
        let (group, link_suffix) = match &link {
            None => ("All links".to_string(), String::new()),
            Some(link) => (format!("{} → {}", link.from, link.to), format!(" {link}")),
        };
        for setting in now.each() {
            let normal = self.scenario.initial_link_setting(link.as_ref(), setting);
            if normal != setting {
                let action = Action::Network(link.clone(), normal).to_string();
                let mut word = action.split(' ').next().unwrap_or("").to_string();
                if let Some(Link { from, to, .. }) = &link {
                    word = format!("{word} from {from} to {to}");
                }
                self.choice(menu, "", format!("Reset {word}"), action);
            }
        }
        let long = Span(range.high.saturating_mul(10)).to_string();
        let range = range.to_string();
        let words = [("{l}", &*link_suffix), ("{long}", &*long), ("{range}", &*range)];
        let conditions = if self.declaration().runs_designs() { DESIGN } else { ALWAYS };
        self.offer(menu, LINK_SETTINGS, conditions, &group, &words);
    }

    /// The actions that apply to a message in flight. `id` is the event that sent it.
    pub fn message_menu(&self, id: u32) -> Vec<Choice> {
        let mut menu = Vec::new();
        let mut flights = self.world.kernel.flights();
        let Some(flight) = flights.find(|flight| flight.face.send == id) else { return menu };
        let name = |id: NodeId| self.world.kernel.node_name(id);
        let kind = self.declaration().messages[usize::from(flight.face.kind)].name;
        let (from, to) = (name(flight.from), name(flight.to));
        let message = format!("{from}->{to} {kind} #{}", flight.face.count);
        let conditions = if flight.held == Some(Held::ByLine) { HELD } else { RUNNING };
        self.offer(&mut menu, MESSAGE, conditions, "", &[("{m}", &message)]);
        menu
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::faults::FAULTS;
    use crate::run::LineState;

    const SCENARIO: &str = "protocol raft\nnodes 3\nseed 7\nclient c1 every 50ms put x\n";

    /// A run with many faults in effect at once.
    fn with_many_faults() -> Run {
        let mut run = Run::new(SCENARIO).expect("parses");
        run.seek(700_000);
        for action in [
            "crash n1",
            "pause n2",
            "slow n3 by 5ms",
            "drift n3 100ppm",
            "disk n3 full",
            "cut n2->n3",
            "clog n1--n3",
            "loss n1->n2 5%",
            "latency 5ms",
        ] {
            run.act(action).expect("a line");
            run.seek(run.time_us() + 1);
        }
        run
    }

    fn fault_free() -> Run {
        let mut run = Run::new(SCENARIO).expect("parses");
        run.seek(700_000);
        run
    }

    fn with_model(word: &str) -> Run {
        let mut run = Run::new(&format!("{SCENARIO}{word}\nat 600ms crash n3\n")).expect("parses");
        run.seek(700_000);
        run
    }

    fn synchronous() -> Run {
        with_model("timing synchronous 50ms")
    }

    fn crash_stop() -> Run {
        with_model("failures crash-stop")
    }

    fn all_of(run: &Run) -> Vec<Choice> {
        let mut all = run.network_menu();
        for name in run.names() {
            all.extend(run.menu(name));
        }
        for (a, b) in [("n1", "n2"), ("n1", "n3"), ("n2", "n3"), ("n1", "c1")] {
            all.extend(run.link_menu(a, b));
        }
        for flight in run.world.kernel.flights().take(3) {
            all.extend(run.message_menu(flight.face.send));
        }
        all
    }

    #[test]
    fn every_menu_entry_has_an_effect() {
        for make in [fault_free as fn() -> Run, with_many_faults, synchronous, crash_stop] {
            let writes = |choice: &Choice| !choice.action.starts_with('!');
            for choice in all_of(&make()).into_iter().filter(writes) {
                let mut run = make();
                let edit = run.act(&choice.action).unwrap_or_else(|_| panic!("{choice:?}"));
                run.seek(run.time_us() + 1);
                let line = &run.lines()[edit.line as usize - 1];
                assert_eq!(line.state, LineState::Played, "{choice:?}: {}", line.reason);
                assert_eq!((line.models, line.beyond), (choice.models, choice.beyond));
            }
        }
    }

    #[test]
    fn every_kind_of_fault_is_in_some_menu() {
        let all = all_of(&fault_free());
        for fault in FAULTS {
            assert!(all.iter().any(|choice| choice.models == fault.models), "{}", fault.word);
        }
    }

    #[test]
    fn every_active_fault_can_be_ended() {
        let run = with_many_faults();
        let offers = |menu: &[Choice], action: &str| {
            assert!(menu.iter().any(|choice| choice.action == action), "{action}: {menu:?}");
        };
        offers(&run.menu("n1"), "restart n1");
        offers(&run.menu("n2"), "resume n2");
        for action in ["slow n3 by 0s", "drift n3 0ppm", "disk n3 sound"] {
            offers(&run.menu("n3"), action);
        }
        offers(&run.link_menu("n2", "n3"), "heal n2--n3");
        offers(&run.link_menu("n1", "n3"), "heal n1--n3");
        offers(&run.link_menu("n1", "n2"), "loss n1->n2 0%");
        offers(&run.network_menu(), "latency 20ms..40ms");
    }

    #[test]
    fn the_top_level_of_a_menu_is_short() {
        let run = fault_free();
        let first = |menu: Vec<Choice>| menu.iter().filter(|c| c.group.is_empty()).count();
        assert_eq!(first(run.menu("n1")), 3);
        assert_eq!(first(run.link_menu("n1", "n2")), 4);
        assert_eq!(first(run.network_menu()), 2);
    }
}
