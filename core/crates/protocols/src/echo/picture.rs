//! The picture: a space-time diagram of the requests and replies.

use super::declare::Event;
use super::message::Kind;
use super::{Echo, Message};
use crate::kit::*;
use alloc::format;

/// The requests that a server has handled.
const ECHOES: &str = "echoes";

pub(super) fn label(message: &Message) -> Chip {
    Chip::outlined(Kind::of(message).row().label)
}

pub(super) fn observe(id: NodeId, events: &[TraceEvent], history: &mut History) {
    for echo in events.iter().filter(|event| Event::of(event) == Some(Event::Echo)) {
        history.point(ECHOES, id, Chip::settled(""), [Chip::outlined(format!("echo {}", echo.b))]);
    }
}

pub(super) fn diagram(view: &WorldView<Echo>, past: &Past) -> Diagram {
    let lanes = Lanes::history(view, |_| 0)
        .lanes(view.servers().map(|id| Lane::of(view, id).points(past.points(ECHOES, id))))
        .messages([Kind::Ask, Kind::Back].map(Kind::index));
    Diagram::new(Arrangement::SpaceTime)
        .link(view.clients(), view.servers())
        .panel(lanes)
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
        assert_eq!(lanes.lanes[1].points.len(), 2);
    }
}
