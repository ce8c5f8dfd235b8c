//! The picture: each replica's value and tag, the quorums of both phases of each client's latest
//! operation, and the clients' history. Colour is the tag's number.

use super::declare::Event;
use super::message::{Kind, Message, Phase, Tag};
use super::{Abd, Node, Open};
use crate::common::pictures::quorum_table::{
    self, FIRST_PHASE, SECOND_PHASE, register_chip, value_chip,
};
use crate::kit::*;
use crate::machine::Command;
use crate::world::Operation;
use alloc::format;

/// The moments at which a client completed an operation, coloured by the operation's tag.
const COMPLETED: &str = "completed";

pub(super) fn label(message: &Message) -> Option<Chip> {
    match message {
        Message::Query(_, key) => Some(Chip::outlined(format!("Query({key})"))),
        Message::Value(_, tag, content) => Some(value_chip(content.as_deref(), tag.number)),
        Message::Update(_, _, tag, content) => {
            let text = format!("Update({}, tag {})", super::said(content), tag.number);
            Some(Chip::outlined(text).colour(tag.number))
        }
        Message::Ack(..) => None,
    }
}

fn phase_name(open: &Open) -> &'static str {
    match (open.phase, &open.command) {
        (Phase::Query, _) => "query",
        (Phase::Update, Command::Put(..)) => "update",
        (Phase::Update, _) => "write-back",
    }
}

pub(super) fn observe(
    view: &WorldView<Abd>,
    id: NodeId,
    events: &[TraceEvent],
    history: &mut History,
) {
    let Some(Node::Client(client)) = view.process(id) else { return };
    let reply = events.iter().find(|event| event.what == TraceEventKind::Receive);
    let reply = reply.map(|event| match history.received(event) {
        _ if event.sub == Kind::Ack.index() => {
            (event.peer, Phase::Update, Chip::held("ack").colour(event.a.into()))
        }
        Some(value) => (event.peer, Phase::Query, value.clone()),
        None => (event.peer, Phase::Query, Chip::outlined("?")),
    });
    let row_of = |phase| if phase == Phase::Query { FIRST_PHASE } else { SECOND_PHASE };

    // The client forgets a phase in the step that completes its quorum.
    let ends_phase = |event: &&TraceEvent| {
        matches!(Event::of(event), Some(Event::Choose | Event::WriteBack | Event::Complete))
    };
    if let (Some(end), Some((replica, phase, chip))) = (events.iter().find(ends_phase), &reply) {
        let verb = if Event::of(end) == Some(Event::Choose) { "chooses" } else { "finds" };
        row_of(*phase).note_reply(history, id, *replica, chip.clone());
        row_of(*phase).note_complete(history, id, &format!("{verb} tag {}", end.a));
        if Event::of(end) == Some(Event::Complete) {
            history.point(COMPLETED, id, Chip::default().colour(end.a.into()), []);
        }
    }

    let Some(open) = &client.open else { return };
    if quorum_table::noted_operation(history, id) != Some(open.id.number) {
        quorum_table::begin_operation(history, open.id);
    }
    let row = row_of(open.phase);
    row.note_label(history, id, phase_name(open));
    row.note_count(history, id, open.count, view.config().quorum(view.kernel().servers));
    view.servers().for_each(|replica| row.note_asked(history, id, replica));
    if let Some((replica, phase, chip)) = reply
        && phase == open.phase
        && open.from.get(replica.index()) == Some(&true)
    {
        row.note_reply(history, id, replica, chip);
    }
}

fn look(view: &WorldView<Abd>, id: NodeId, key: &Text) -> Option<Look> {
    let replica = match view.process(id)? {
        Node::Replica(replica) => replica,
        Node::Client(client) => {
            // Without a status, an idle client shows its latest operation and the result.
            let look = Look::new(id, Chip::outlined(""));
            let Some(open) = &client.open else { return Some(look) };
            return Some(look.status(&open.command).note(phase_name(open)));
        }
    };
    let register = replica.registers.get(key).cloned().unwrap_or_default();
    let look = Look::new(id, register_chip(key, register.content.as_deref(), register.tag.number));
    if register.tag == Tag::NONE {
        return Some(look);
    }
    let look = look.status(format!("tag {}", register.tag.number));
    Some(match register.tag.writer.checked_sub(1) {
        Some(writer) => look.note(format!("by {}", view.name(NodeId(writer)))),
        None => look,
    })
}

pub(super) fn diagram(view: &WorldView<Abd>, past: &Past) -> Diagram {
    let key = quorum_table::latest_key(view).unwrap_or_else(|| "".into());
    let servers = view.kernel().servers;
    let needed =
        format!("each phase needs {} of {servers} replicas", view.config().quorum(servers));
    let completed: Vec<_> = view.clients().map(|id| (id, past.points(COMPLETED, id))).collect();
    let colour = |operation: &Operation| {
        let own = completed.iter().filter(|(id, _)| *id == operation.id.client);
        let mut points = own.flat_map(|(_, points)| points);
        points.find(|it| Some(it.time_us) == operation.returned_us).map_or(0, |it| it.dot.colour)
    };
    Diagram::new(Arrangement::Tiers)
        .link(view.servers(), view.clients())
        .looks(view.servers().chain(view.clients()).filter_map(|id| look(view, id, &key)))
        .panel(quorum_table::quorums(view, past, needed, &colour))
        .panel(quorum_table::client_history(view, &colour, "tag"))
        .legend(quorum_table::legend())
}

#[cfg(test)]
mod tests {
    use crate::common::testing::pictures::{diagram_at, rows};
    use alloc::vec::Vec;

    #[test]
    fn a_reader_hears_two_values_and_writes_the_newer_one_back() {
        let diagram = diagram_at(include_str!("scenarios/readers-write.hb"), 750);
        let values: Vec<_> = diagram.looks.iter().take(3).map(|look| &look.value.text).collect();
        assert_eq!(values, ["x = 1", "x = 1", "x = 0"]);
        let rows = rows(&diagram, "Quorums");
        assert_eq!(rows[1], "c1 update | ack | ? | ? | needs 1 more");
        assert_eq!(rows[2], "c2 query | 1 | 0 |  | finds tag 2");
        assert_eq!(rows[3], "c2 write-back | ack | ack |  | 1");
    }

    #[test]
    fn the_minority_side_stays_short_of_a_quorum() {
        let diagram = diagram_at(include_str!("scenarios/cap-refuse.hb"), 1_200);
        assert_eq!(
            rows(&diagram, "Quorums")[0],
            "c1 query | none | none | ? | ? | ? | needs 1 more"
        );
    }
}
