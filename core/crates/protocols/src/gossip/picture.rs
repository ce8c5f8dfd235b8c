//! The picture: which nodes have heard the latest update, and how their number grows. Colour is the
//! update's stamp.

use super::message::Kind;
use super::{Gossip, Message, Node, Server, Stamp, Update};
use crate::kit::figure::{Figure, Part};
use crate::kit::*;
use alloc::format;

type View<'a> = WorldView<'a, Gossip>;

/// How many nodes have received an update.
const INFORMED: &str = "informed";
/// How many of the latest updates get a curve.
const CURVES_MAX: usize = 3;
/// With more nodes than this, the table counts them instead of listing them.
const LISTED_MAX: u16 = 7;
/// With more nodes than this, they are laid out in a grid instead of a ring.
const RING_MAX: u16 = 12;
/// With more nodes than this, not even the pushes are drawn.
const TRAFFIC_MAX: u16 = 120;

/// A node's part in spreading the latest update, in the terms of Demers et al.
#[derive(Clone, Copy, PartialEq)]
enum Phase {
    Susceptible,
    Infective,
    Removed,
}

impl Phase {
    const ALL: [Phase; 3] = [Phase::Susceptible, Phase::Infective, Phase::Removed];

    fn of(server: &Server, latest: Option<&Update>) -> Phase {
        let item = latest.and_then(|latest| {
            server.find(&latest.key).filter(|item| item.update.stamp >= latest.stamp)
        });
        match item {
            None => Phase::Susceptible,
            Some(item) if item.hot => Phase::Infective,
            Some(_) => Phase::Removed,
        }
    }

    /// Its name, what that means, and the fill of such a node.
    fn describe(self) -> (&'static str, &'static str, Fill) {
        match self {
            Phase::Susceptible => ("susceptible", "does not have the update", Fill::Outlined),
            Phase::Infective => ("infective", "has it and spreads it", Fill::Settled),
            Phase::Removed => ("removed", "has it but lost interest", Fill::Held),
        }
    }
}

fn server<'a>(view: &'a View, id: NodeId) -> Option<&'a Server> {
    match view.process(id)? {
        Node::Server(server) => Some(server),
        Node::Client(_) => None,
    }
}

/// Tracks are kept by node number, so an update's curve has one that is derived from its stamp.
fn track(stamp: Stamp) -> NodeId {
    NodeId(stamp.count.wrapping_mul(1_009).wrapping_add(stamp.node.0.into()) as u16)
}

fn text(update: &Update) -> String {
    format!("{}={}", update.key, update.value.as_deref().unwrap_or("†"))
}

pub(super) fn label(message: &Message) -> Option<Chip> {
    let (Message::Push { updates, .. }
    | Message::Tell(updates)
    | Message::Compare(updates)
    | Message::Differ(updates)) = message
    else {
        return None;
    };
    let newest = updates.iter().max_by_key(|update| update.stamp)?;
    Some(Chip::outlined(text(newest)).colour(newest.stamp.count))
}

pub(super) fn observe(view: &View, events: &[TraceEvent], history: &mut History) {
    for (update, informed) in view.checker().latest().take(CURVES_MAX) {
        let (track, informed) = (track(update.stamp), i64::from(informed));
        let before = history.last_sample(INFORMED, track);
        if before != Some(informed) {
            // Repeat the old count to draw a step. If there are no events, the history starts here.
            if !events.is_empty() {
                history.sample(INFORMED, track, before.unwrap_or(0));
            }
            history.sample(INFORMED, track, informed);
        }
    }
}

/// Draws a node with its value for the latest update's key, in outline if that is out of date.
fn node(view: &View, id: NodeId, latest: Option<&Update>) -> Part {
    let server = server(view, id);
    let own =
        server.zip(latest).and_then(|(server, latest)| Some((server, server.find(&latest.key)?)));
    let Some((server, item)) = own else { return Part::node(id, Chip::outlined("")) };
    let (.., fill) = Phase::of(server, latest).describe();
    let is_listed = view.kernel().servers <= LISTED_MAX;
    let value = if is_listed { text(&item.update) } else { String::new() };
    Part::node(id, Chip::new(fill, value).colour(item.update.stamp.count))
}

fn node_row(view: &View, id: NodeId, latest: Option<&Update>) -> Row {
    let row = Row::new(view.name(id));
    let Some(server) = server(view, id) else { return row.note("down") };
    let Some(item) = latest.and_then(|latest| server.find(&latest.key)) else {
        return row.cell(Chip::plain("nothing"));
    };
    let (update, phase) = (&item.update, Phase::of(server, latest));
    let is_wrong = view.violations().iter().any(|violation| violation.nodes.contains(&id));
    let value = Chip::new(phase.describe().2, text(update)).colour(update.stamp.count);
    let stamp = format!("{} from {}", update.stamp.count, view.name(update.stamp.node));
    let note = match phase {
        Phase::Susceptible => "out of date",
        _ if update.value.is_none() => "tombstone",
        _ => "",
    };
    row.cell(value.wrong_if(is_wrong)).cell(Chip::plain(stamp)).note(note)
}

fn curves(view: &View, past: &Past) -> Plot {
    let servers = view.kernel().servers;
    let plot = Plot::new("Informed nodes", "how many have received each update")
        .rule(servers.into(), format!("all {servers} nodes"));
    view.checker().latest().take(CURVES_MAX).fold(plot, |plot, (update, informed)| {
        let label = Chip::outlined(format!("{}: {informed}", text(update)));
        plot.series(label.colour(update.stamp.count), past.samples(INFORMED, track(update.stamp)))
    })
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let latest = view.checker().latest().next().map(|(update, _)| update);
    let colour = latest.map_or_default(|update| update.stamp.count);
    let mut counts = [0; Phase::ALL.len()];
    for server in view.servers().filter_map(|id| server(view, id)) {
        counts[Phase::of(server, latest) as usize] += 1;
    }
    let count_row = |phase: Phase| {
        let (name, meaning, fill) = phase.describe();
        let colour = if phase == Phase::Susceptible { 0 } else { colour };
        Row::new(name).cell(Chip::new(fill, counts[phase as usize]).colour(colour)).note(meaning)
    };
    let round = format!("Round {}", view.now_us() / view.config().round_us);
    let table = if view.kernel().servers <= LISTED_MAX {
        let rows = view.servers().map(|id| node_row(view, id, latest));
        Table::new(round, "colour is the stamp").columns(["value", "stamp"]).rows(rows)
    } else {
        Table::new(round, "").rows(Phase::ALL.map(count_row))
    };
    let present = Phase::ALL.into_iter().filter(|&phase| counts[phase as usize] > 0);
    let (servers, nodes) = (view.kernel().servers, view.servers().map(|id| node(view, id, latest)));
    let cluster = match servers {
        _ if servers <= LISTED_MAX => {
            Part::ring().spaced_for("x=1").with_all(nodes.map(Part::large))
        }
        _ if servers <= RING_MAX => Part::ring().with_all(nodes),
        _ => Part::grid(usize::from(servers + servers / 2).isqrt()).with_all(nodes),
    };
    let clients =
        Part::across().with_all(view.clients().map(|id| Part::node(id, Chip::outlined(""))));
    let panels = Part::column().grow().with(table).with(Part::from(curves(view, past)).optional());
    let lead = Part::flow().with(clients).with(cluster).with(panels);
    // Among many nodes, the messages would hide how far the update has spread.
    let is_routine = |kind: &&Kind| match kind {
        Kind::Request | Kind::Reply => false,
        Kind::Pull | Kind::Feedback => servers > RING_MAX,
        _ => servers > TRAFFIC_MAX,
    };
    let routine = Kind::ALL.iter().filter(is_routine).map(|kind| kind.index());
    let figure = Figure::new("spread", lead).quiet(routine);
    Diagram::of(figure)
        .link(view.servers(), view.servers())
        .legend(present.map(Phase::describe).map(|(_, meaning, fill)| Chip::new(fill, meaning)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use happens_before::run::Run;
    use happens_before_sim::diagram::Panel;

    fn diagram_at(text: &str, time_us: u64) -> Diagram {
        let mut run = Run::new(text).unwrap();
        run.seek(time_us);
        run.diagram()
    }

    #[test]
    fn the_curve_rises_to_the_number_of_filled_nodes() {
        let diagram = diagram_at(include_str!("scenarios/town-loses-a-third.hb"), 680_000);
        let [Panel::Table(table), Panel::Plot(plot)] = &diagram.panels[..] else { panic!() };
        let filled = diagram.figure.parts.iter().filter(|it| it.chip.fill == Fill::Settled).count();
        assert!((2..200).contains(&filled), "{filled}");
        assert_eq!(table.title, "Round 6");
        assert_eq!(table.rows[1].cells[0][0].text, filled.to_string());
        let samples = &plot.series[0].samples;
        assert!(samples.is_sorted());
        assert_eq!(samples.last().unwrap().1, filled as i64);
    }

    #[test]
    fn a_node_that_missed_a_deletion_still_shows_the_value() {
        let diagram = diagram_at(include_str!("scenarios/tombstone-too-soon.hb"), 1_600_000);
        let value = |node| &*diagram.figure.part_of(NodeId(node)).unwrap().chip.text;
        let values = [0, 1, 2].map(value);
        assert_eq!(values, ["x=†", "x=†", "x=1"]);
    }
}
