//! A chain of services, each with a square for every request that has reached it.

use super::*;
use crate::kit::figure::Direction;
use crate::retries::declare::Invariant;

const SQUARES_MAX: u64 = 64;

fn received(view: &View, tier: &[NodeId]) -> u64 {
    tier.iter().filter_map(|&id| service(view, id)).map(|it| it.counts.requests).sum()
}

/// As many squares as the users have made requests are first attempts.
fn squares(count: u64, first: u64, expected: u64) -> Part {
    let places = expected.max(count).clamp(1, SQUARES_MAX);
    let square = |place| match place < count {
        true => Chip::settled("").colour(if place < first { NEW } else { RETRY }),
        false => Chip::plain(""),
    };
    Part::grid(places.isqrt().max(4) as usize)
        .with_all((0..places).map(|place| Part::cell(square(place)).small()))
}

pub(super) fn diagram(view: &View) -> Diagram {
    let (tiers, config) = (tiers(view), view.config());
    let (first, last) = (received(view, &tiers[0]), tiers.len() - 1);
    let is_multiplied = violation(view, Invariant::Amplification.index()).is_some();
    let node = |depth: usize, id: NodeId| {
        let frame = match view.config_of(id).error_percent {
            _ if depth < last => caller(view, id, false),
            0 => Part::frame("Server").of(id),
            percent => Part::frame("Server").of(id).subtitle(format!("{percent}% errors")),
        };
        let (count, expected) =
            (received(view, &[id]), u64::from(config.attempts).pow(depth as u32));
        let words =
            Part::heading(format!("{count} request{}", if count == 1 { "" } else { "s" })).large();
        frame
            .direction(Direction::Across)
            .with(words)
            .with_all((tiers[depth].len() == 1).then(|| squares(count, first, expected)))
    };
    let tier = |(depth, nodes): (usize, &Vec<NodeId>)| {
        Part::across()
            .named(format!("tier-{depth}"))
            .with_all(nodes.iter().map(|&id| node(depth, id)))
    };
    let arrow = |depth: usize| {
        let policy =
            tiers[depth].first().and_then(|&id| service(view, id)?.plan.dependencies.first());
        let attempts = policy.map_or(1, |it| it.attempts);
        let chip =
            Chip::settled(format!("× {attempts}")).colour(if attempts > 1 { RETRY } else { NEW });
        Connector::new(format!("tier-{depth}"), format!("tier-{}", depth + 1), chip)
            .rate(received(view, &tiers[depth + 1]), SQUARES_MAX * first)
    };
    let bar = |(depth, nodes): (usize, &Vec<NodeId>)| {
        let count = received(view, nodes);
        let label = if let [only] = nodes[..] {
            view.name(only)
        } else if depth == 0 {
            "clients".into()
        } else {
            "servers".into()
        };
        Bar::new(label, count, Chip::settled(count).colour(if depth == 0 { NEW } else { RETRY }))
    };
    let total = received(view, &tiers[last]);
    let note = Note::new(
        format!("tier-{last}"),
        format!("{first} has become {total}"),
        "The layers' attempts multiply.",
    );
    let figure = Figure::new("layers", Part::flow().with_all(tiers.iter().enumerate().map(tier)))
        .arrows((0..last).map(arrow))
        .notes(is_multiplied.then(|| note.wrong_if(true)))
        .support(
            Bars::new("Requests so far", "at each layer").bars(tiers.iter().enumerate().map(bar)),
        );
    Diagram::of(figure)
        .without_messages()
        .legend([Chip::settled("first attempt").colour(NEW), Chip::settled("retry").colour(RETRY)])
}
