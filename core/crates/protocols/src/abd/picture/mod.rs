//! The picture: each replica's value and tag, and the replicas that each client's latest operation
//! has reached. Colour is the tag's number.

mod progress;
mod quorums;
mod sides;

pub(super) use progress::observe;

use super::message::{Message, Tag};
use super::{Abd, Node, content_text};
use crate::common::pictures::operations::latest_key;
use crate::kit::figure::{Part, Side};
use crate::kit::*;
use alloc::format;

const FIGURES: [&str; 2] = ["quorums", "sides"];
/// With more replicas than this, a phone has no room for a column for each.
const COLUMNS_MAX: u16 = 4;

type View<'a> = WorldView<'a, Abd>;

pub(super) fn label(message: &Message) -> Option<Chip> {
    Some(match message {
        Message::Query(_, key) => Chip::outlined(format!("query {key}")),
        Message::Value(_, _, None) => Chip::outlined("none"),
        Message::Value(_, tag, Some(value)) => Chip::held(value).colour(tag.number),
        Message::Update(_, key, tag, content) => {
            Chip::outlined(format!("{key} = {}", content_text(content))).colour(tag.number)
        }
        Message::Ack(_, _, tag) => Chip::outlined("ack").colour(tag.number),
    })
}

/// A replica with its value and tag for the key of the latest operation.
fn replica(view: &View, id: NodeId) -> Part {
    let node = |chip| Part::node(id, chip).words(Side::Above).large();
    let Some(Node::Replica(replica)) = view.process(id) else { return node(Chip::outlined("")) };
    let key = latest_key(view).unwrap_or_else(|| "".into());
    match replica.registers.get(&key).filter(|register| register.tag != Tag::NONE) {
        Some(register) => {
            let value = Chip::held(format!("{key} = {}", content_text(&register.content)));
            node(value.colour(register.tag.number)).subtitle(format!("tag {}", register.tag.number))
        }
        None => node(Chip::outlined("empty")).subtitle("no tag"),
    }
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let is_split = view.kernel().links.groups.iter().any(|&group| group > 1);
    let usual = FIGURES[usize::from(is_split || view.kernel().servers > COLUMNS_MAX)];
    let figure = match past.chosen_figure(&FIGURES, usual) {
        "sides" => sides::figure(view, past),
        _ => quorums::figure(view, past),
    };
    Diagram::of(figure.support(progress::history(view, past)))
        .figures(FIGURES)
        .link(view.servers(), view.clients())
        .legend([Chip::held("stored"), Chip::settled("complete"), Chip::pending("no reply yet")])
}

#[cfg(test)]
mod tests {
    use crate::common::testing::pictures::diagram_at;
    use crate::kit::*;

    #[test]
    fn a_reader_hears_two_values_and_writes_the_newer_one_back() {
        let figure = diagram_at(include_str!("../scenarios/readers-write.hb"), 750).figure;
        let values = [0, 1, 2].map(|id| &*figure.part_of(NodeId(id)).unwrap().chip.text);
        assert_eq!(values, ["x = 1", "x = 1", "x = 0"]);
        let cell = |name| figure.part(name).map(|it| (&*it.chip.text, &*it.subtitle)).unwrap();
        assert_eq!(["c1-n1", "c1-n2"].map(cell), [("1", "stored"), ("1", "sent")]);
        assert_eq!(["c2-n1", "c2-n2"].map(cell), [("1", "has it"), ("0 → 1", "written back")]);
        assert_eq!(
            ["c1-result", "c2-result"].map(cell),
            [("1 of 2", "updating"), ("1", "returned")]
        );
    }

    #[test]
    fn the_minority_side_stays_short_of_a_quorum() {
        let figure = diagram_at(include_str!("../scenarios/cap-refuse.hb"), 1_200).figure;
        let side = |name| figure.part(name).map(|it| (&*it.title, &*it.subtitle)).unwrap();
        assert_eq!(side("side-1"), ("Minority", "no quorum"));
        assert_eq!(side("side-2"), ("Majority", "has a quorum"));
        let replies = figure.inside("c1-replies").iter().filter(|it| it.chip.fill == Fill::Settled);
        assert_eq!(replies.count(), 2);
        assert_eq!(figure.part("c1-replies").unwrap().title, "needs 1 more");
    }
}
