//! The picture: racks of data nodes with their replicas, beside the name node's map of where it
//! believes them to be. Colour is the block.

mod map;
mod racks;

use super::client::FileClient;
use super::declare::Invariant;
use super::message::{Call, Kind, Reply};
use super::replica::BlockId;
use super::{FileSystem, Message, Node, names};
use crate::common::pictures::text::shortened;
use crate::kit::figure::{Connector, Figure, Note, Part};
use crate::kit::*;
use alloc::format;

type View<'a> = WorldView<'a, FileSystem>;

const CHARACTERS_MAX: usize = 18;
/// The pipelines of this many clients are drawn.
const PIPELINES_MAX: usize = 2;

fn name_node(view: &View) -> NodeId {
    NodeId(view.kernel().servers)
}

fn block_name(block: BlockId) -> String {
    format!("B{block}")
}

/// A size such as "500 B" or "5.5 kB", rounded down.
fn size_text(bytes: u64) -> String {
    let (unit, name) = match bytes {
        0..1_000 => (1, "B"),
        1_000..1_000_000 => (1_000, "kB"),
        _ => (1_000_000, "MB"),
    };
    format!("{} {name}", (bytes * 10 / unit) as f64 / 10.0)
}

pub(super) fn label(message: &Message) -> Option<Chip> {
    let block = block_name(message.number());
    let chip = match message {
        Message::Call(_, _, call) => Chip::outlined(match call {
            Call::Open { .. } => "open",
            Call::AddBlock { .. } => "new block",
            Call::NewStamp { .. } => "new stamp",
            Call::Confirm { .. } => "ready",
            Call::Close { .. } => "close",
            Call::Locate { .. } => "where?",
            Call::Delete => "delete",
            Call::Recover => "recover",
        }),
        Message::Reply(_, reply) => Chip::outlined(match reply {
            Reply::Opened(_) => "lease".into(),
            Reply::Added(it) => shortened(&names(it.nodes.iter().copied()), CHARACTERS_MAX),
            Reply::Stamp(stamp, None) => format!("stamp {stamp}"),
            Reply::Stamp(stamp, Some(node)) => format!("stamp {stamp}, add {}", server_name(*node)),
            Reply::Blocks(_) => "locations".into(),
            Reply::Done => "ok".into(),
            Reply::Wait => "wait".into(),
            Reply::Failed(_) => "refused".into(),
        }),
        Message::Setup(_, Some(_)) => Chip::held(format!("copy {block}")),
        Message::Setup(..) => Chip::outlined("set up"),
        Message::Packet(_) | Message::Data { replica: Some(_), .. } => Chip::held(block),
        Message::Broken { at, .. } => Chip::outlined(format!("{} failed", server_name(*at))),
        Message::Read { .. } => Chip::outlined(format!("{block}?")),
        Message::Data { .. } => Chip::outlined("no"),
        Message::Copy(..) => Chip::settled(format!("copy {block}")),
        Message::Corrupt { .. } => Chip::outlined("corrupt"),
        Message::Fence { .. } => Chip::outlined("length?"),
        Message::Fenced { replica, .. } => {
            Chip::outlined(size_text(replica.map_or_default(|it| it.length)))
        }
        Message::Truncate { length, .. } => Chip::held(format!("keep {}", size_text(*length))),
        Message::Recovered(_) => Chip::outlined("recovered"),
        _ => return None,
    };
    Some(chip.colour(message.number()))
}

fn client<'a>(view: &'a View, id: NodeId) -> Option<&'a FileClient> {
    match view.process(id)? {
        Node::Client(own) => Some(own),
        _ => None,
    }
}

fn client_part(view: &View, id: NodeId) -> Part {
    let frame = Part::frame("Client").of(id).small();
    let (request, chip) = match client(view, id).map(|it| (&it.job, &it.latest)) {
        Some((Some(job), _)) => (&job.request, Chip::pending("waiting")),
        Some((_, Some((request, Some(answer))))) => (request, Chip::outlined(answer)),
        Some((_, Some((request, None)))) => (request, Chip::outlined("gave up")),
        _ => return frame,
    };
    frame.subtitle(shortened(&request.to_string(), CHARACTERS_MAX)).with(Part::cell(chip).small())
}

/// The arrows of a client's pipeline. One that leads to a node out of reach is broken.
fn pipeline(view: &View, id: NodeId) -> Vec<Connector> {
    let Some(pipeline) = client(view, id).and_then(FileClient::pipeline) else { return Vec::new() };
    let senders = [id].into_iter().chain(pipeline.nodes.iter().copied());
    let arrow = |(from, &to): (NodeId, &NodeId)| {
        let chip = if view.reaches(from, to) { Chip::plain("") } else { Chip::faulty("broken") };
        let arrow = Connector::new(from, to, chip.colour(pipeline.block)).bold_if(true);
        arrow.carries(from, to).carries(to, from)
    };
    senders.zip(pipeline.nodes.iter()).map(arrow).collect()
}

fn violation_note(view: &View) -> Option<Note> {
    let violation = view.violations().first()?;
    let block = block_name(violation.index);
    let title = match Invariant::at(violation.check)? {
        Invariant::Survival => format!("{block} has lost bytes"),
        Invariant::Reads => format!("A bad {block} was read"),
        Invariant::OneWriter => "Two writers".into(),
        Invariant::Spread => format!("{block} is not spread out"),
        Invariant::NoStorm => format!("{block} needed no copy"),
        Invariant::Assertions => return None,
    };
    Some(Note::new(*violation.nodes.first()?, title, "").wrong_if(true))
}

pub(super) fn diagram(view: &View) -> Diagram {
    let clients = Part::column().with_all(view.clients().map(|id| client_part(view, id)));
    let control = Part::row().spaced_for("open").with(map::part(view)).with(clients);
    let lead = Part::flow().spaced_for("set up").with(control).with(racks::part(view));
    let pipelines = view.clients().map(|id| pipeline(view, id)).filter(|it| !it.is_empty());
    let background = [Kind::Heartbeat, Kind::Orders, Kind::Register, Kind::Renew, Kind::Ack];
    let figure = Figure::new("racks", lead)
        .arrows(pipelines.take(PIPELINES_MAX).flatten())
        .notes(violation_note(view))
        .quiet(background.map(Kind::index))
        .linger(2);
    let hops: Vec<_> = figure.arrows.iter().filter_map(|it| it.carries.first().copied()).collect();
    let link = |diagram: Diagram, (from, to)| diagram.link([NodeId(from)], [NodeId(to)]);
    hops.into_iter().fold(Diagram::of(figure), link).link(view.clients(), [name_node(view)]).legend(
        [
            Chip::settled("finalized"),
            Chip::held("unfinished"),
            Chip::pending("expected"),
            Chip::outlined("in the block map"),
            Chip::faulty("down, stale or corrupt"),
        ],
    )
}
