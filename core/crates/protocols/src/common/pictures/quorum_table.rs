//! Parts of the pictures of quorum-replicated registers: which replicas answered each client's
//! latest operation, and the clients' history.

use crate::kit::*;
use crate::world::Operation as ClientOperation;
use alloc::format;

/// With more replicas than this, a row only counts its replies.
const COLUMNS_MAX: usize = 7;
/// Operations are looked for among so many of the latest.
const OPERATIONS_SEARCHED: usize = 200;
/// The number of the operation that a client's rows are about.
const OPERATION: &str = "operation";

/// Gives an operation its colour.
type Colour<'a> = &'a dyn Fn(&ClientOperation) -> u64;

/// The tracks that hold one row of the table. They are noted under the client.
pub(crate) struct QuorumRow {
    label: &'static str,
    progress: &'static str,
    replies: [&'static str; COLUMNS_MAX],
}

/// The row of an operation's first or only phase.
pub(crate) const FIRST_PHASE: QuorumRow = QuorumRow {
    label: "label 1",
    progress: "progress 1",
    replies: ["1.1", "1.2", "1.3", "1.4", "1.5", "1.6", "1.7"],
};
/// The row of its second phase.
pub(crate) const SECOND_PHASE: QuorumRow = QuorumRow {
    label: "label 2",
    progress: "progress 2",
    replies: ["2.1", "2.2", "2.3", "2.4", "2.5", "2.6", "2.7"],
};

/// A value that a replica stores, or the lack of one.
pub(crate) fn value_chip(value: Option<&str>, colour: u64) -> Chip {
    value.map_or_else(|| Chip::outlined("none"), |text| Chip::held(text).colour(colour))
}

/// What is written on a replica.
pub(crate) fn register_chip(key: &str, value: Option<&str>, colour: u64) -> Chip {
    match value {
        Some(value) => Chip::held(format!("{key} = {value}")).colour(colour),
        None => Chip::outlined("empty"),
    }
}

/// The key of the latest operation, which is the one that the replicas show.
pub(crate) fn latest_key<P: Protocol>(view: &WorldView<P>) -> Option<Text> {
    view.operations().last()?.request.split(' ').nth(1).map(Text::from)
}

/// The number of the operation that a client's rows are about.
pub(crate) fn noted_operation(history: &History, client: NodeId) -> Option<u64> {
    history.last_sample(OPERATION, client).map(|number| number as u64)
}

/// Clears a client's rows for a new operation.
pub(crate) fn begin_operation(history: &mut History, id: RequestId) {
    history.sample(OPERATION, id.client, id.number as i64);
    for row in [FIRST_PHASE, SECOND_PHASE] {
        for track in [row.label, row.progress].into_iter().chain(row.replies) {
            history.state(track, id.client, None);
        }
    }
}

impl QuorumRow {
    /// Notes the words after the client's name. The row is shown from now on.
    pub(crate) fn note_label(&self, history: &mut History, client: NodeId, label: &str) {
        history.state(self.label, client, Some(Chip::plain(label)));
    }

    /// Notes that a replica has been asked.
    pub(crate) fn note_asked(&self, history: &mut History, client: NodeId, replica: NodeId) {
        self.note_reply(history, client, replica, Chip::pending(""));
    }

    /// Notes a replica's reply, unless it has replied before.
    pub(crate) fn note_reply(
        &self,
        history: &mut History,
        client: NodeId,
        replica: NodeId,
        reply: Chip,
    ) {
        if let Some(track) = self.replies.get(replica.index())
            && history.last_state(track, client).is_none_or(|known| known.fill == Fill::Pending)
        {
            history.state(track, client, Some(reply));
        }
    }

    /// Notes how many replies the phase has so far.
    pub(crate) fn note_count(&self, history: &mut History, client: NodeId, have: u16, need: u16) {
        let text = format!("needs {} more", need.saturating_sub(have));
        history.state(self.progress, client, Some(Chip::pending(text)));
    }

    /// Notes that the phase has its quorum, and what came of it.
    pub(crate) fn note_complete(&self, history: &mut History, client: NodeId, outcome: &str) {
        history.state(self.progress, client, Some(Chip::settled(outcome)));
    }

    /// Whether the phase has begun and has no quorum yet.
    pub(crate) fn is_open(&self, history: &History, client: NodeId) -> bool {
        history.last_state(self.progress, client).is_some_and(|it| it.fill == Fill::Pending)
    }

    fn row(&self, past: &Past, client: NodeId, name: &str, columns: usize) -> Option<Row> {
        let (label, progress) =
            (past.state(self.label, client)?, past.state(self.progress, client)?);
        let is_complete = progress.fill == Fill::Settled;
        let mut row = Row::new(format!("{name} {}", label.text)).note(progress.text);
        let mut members = Vec::new();
        for (column, track) in (0..).zip(&self.replies[..columns]) {
            let reply = past.state(track, client);
            let has_replied = reply.as_ref().is_some_and(|it| it.fill != Fill::Pending);
            members.extend(has_replied.then_some(column));
            row = row.list(reply.filter(|_| has_replied || !is_complete));
        }
        Some(row.quorum(members, is_complete))
    }
}

/// Ends an operation's last row with its result, if it has one.
fn with_result<P: Protocol>(
    view: &WorldView<P>,
    row: Row,
    operation: &ClientOperation,
    colour: Colour,
) -> Row {
    let Some(returned_us) = operation.returned_us else {
        return if operation.given_up { row.note("timed out") } else { row };
    };
    let is_wrong = view.violations().iter().any(|violation| {
        violation.time_us == returned_us && violation.nodes.contains(&operation.id.client)
    });
    let result = Chip::settled(&operation.answer).colour(colour(operation));
    row.cell(result.wrong_if(is_wrong)).note("")
}

/// The quorums of each client's latest operation, with a column for each replica.
pub(crate) fn quorums<P: Protocol>(
    view: &WorldView<P>,
    past: &Past,
    subtitle: String,
    colour: Colour,
) -> Table {
    let servers = usize::from(view.kernel().servers);
    let columns = if servers <= COLUMNS_MAX { servers } else { 0 };
    let rows_of = |client| {
        let name = view.name(client);
        let row = |phase: &QuorumRow| phase.row(past, client, &name, columns);
        let mut rows: Vec<Row> = [FIRST_PHASE, SECOND_PHASE].iter().filter_map(row).collect();
        let number = past.samples(OPERATION, client).last().map(|(_, number)| *number as u64);
        let mut latest = view.operations().iter().rev().take(OPERATIONS_SEARCHED);
        let is_noted =
            |it: &&ClientOperation| it.id.client == client && Some(it.id.number) == number;
        if let Some(operation) = latest.find(is_noted)
            && let Some(last) = rows.pop()
        {
            rows.push(with_result(view, last, operation, colour));
        }
        rows
    };
    let names = view.servers().take(columns).map(|id| view.name(id));
    Table::new("Quorums", subtitle)
        .columns(names.chain(["result".to_string()]))
        .rows(view.clients().flat_map(rows_of))
        .placeholder("No operation has begun yet.")
}

/// The clients' history. `meaning` says what its colours stand for.
pub(crate) fn client_history<P: Protocol>(
    view: &WorldView<P>,
    colour: Colour,
    meaning: &str,
) -> Lanes {
    let mut lanes = Lanes::history(view, colour);
    lanes.subtitle = format!("from request to reply; colour is the {meaning}");
    lanes
}

/// What the fills mean.
pub(crate) fn legend() -> [Chip; 3] {
    [Chip::held("stored"), Chip::settled("complete"), Chip::pending("no reply yet")]
}
