//! The picture: a space-time diagram of the requests and replies.

use super::declare::Event;
use super::message::Kind;
use super::{Echo, Message, Retry};
use crate::kit::figure::Figure;
use crate::kit::*;
use alloc::format;

/// The requests that a server has handled.
const ECHOES: &str = "echoes";
/// When a client's timeout has expired.
const TIMEOUTS: &str = "timeouts";

pub(super) fn label(message: &Message) -> Chip {
    Chip::outlined(Kind::of(message).row().label)
}

pub(super) fn observe(id: NodeId, events: &[TraceEvent], history: &mut History) {
    for event in events {
        if Event::of(event) == Some(Event::Echo) {
            let label = Chip::outlined(format!("echo {}", event.b));
            history.point(ECHOES, id, Chip::settled(""), [label]);
        } else if event.what == TraceEventKind::Timer {
            history.point(TIMEOUTS, id, Chip::held("expired"), []);
        }
    }
}

/// A bar for each of a client's timeouts that has expired, and for the one that is running.
fn timeouts(view: &WorldView<Echo>, past: &Past, client: NodeId) -> Lane {
    let timeout_us = view.config_of(client).retry.retry_us;
    let bar = |end_us: u64, chip| Span::new(end_us.saturating_sub(timeout_us), Some(end_us), chip);
    let expired = past.points(TIMEOUTS, client).into_iter().map(|it| bar(it.time_us, it.dot));
    let running = view.due_us(client, Retry).map(|due_us| bar(due_us, Chip::pending("running")));
    Lane::new("Timeout").spans(expired.chain(running))
}

pub(super) fn diagram(view: &WorldView<Echo>, past: &Past) -> Diagram {
    let calls = view.clients().zip(Lanes::history(view, |_| 1).lanes);
    let clients = calls.flat_map(|(id, calls)| {
        [timeouts(view, past, id), Lane::new("Client").for_nodes([id]).spans(calls.spans)]
    });
    let server = |id| Lane::new("Server").for_nodes([id]).points(past.points(ECHOES, id));
    let lanes = Lanes::new("", "")
        .lanes(clients.chain(view.servers().map(server)))
        .messages([Kind::Ask, Kind::Back].map(Kind::index));
    Diagram::of(Figure::new("messages", lanes))
        .link(view.clients(), view.servers())
        .legend([Chip::pending("waiting for a reply"), Chip::settled("done")])
        .window(40)
}

#[cfg(test)]
mod tests {
    use happens_before::catalogue::find;
    use happens_before_sim::diagram::Panel;

    #[test]
    fn a_lost_reply_makes_the_server_echo_twice() {
        let run = crate::testing::play(find("echo-retry").expect("in the catalogue").text);
        let Panel::Lanes(lanes) = &run.diagram().panels[0] else { panic!("no lanes") };
        assert!(lanes.arrows.iter().map(|it| it.lost_us.is_some()).eq([false, true, false, false]));
        assert_eq!(lanes.lanes[2].points.len(), 2);
        let timeouts = lanes.lanes[0].spans.iter().map(|it| (it.from_us, it.to_us));
        assert!(timeouts.eq([(100_000, Some(250_000))]));
    }
}
