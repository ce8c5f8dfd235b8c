//! The contention workload: each writer, the row for which they compete, and their waves over time.

use super::*;
use crate::retries::contention::{ROW, Stage, Writers};

const WRITERS_MAX: usize = 40;
const LEFT: &str = "left";
const ACTIVE: &str = "active";

fn writers<'a>(view: &'a View, id: NodeId) -> Option<&'a Writers> {
    if let Node::Writers(writers) = view.process(id)? { Some(writers) } else { None }
}

fn client(view: &View, id: NodeId) -> Part {
    let frame = Part::frame("Writers").of(id);
    let Some(own) = writers(view, id) else { return frame };
    let cell = |(stage, failures): (Stage, u32)| {
        let chip = match stage {
            Stage::Done => Chip::settled("✓").colour(NEW),
            Stage::Competing => Chip::settled(failures).colour(RETRY),
            Stage::BackingOff => Chip::pending(failures),
        };
        Part::cell(chip).small().as_wide_as("10")
    };
    let grid = Part::grid(10).named("writers").with_all(own.stages().take(WRITERS_MAX).map(cell));
    frame.subtitle(format!("{} of {} done", own.done, own.config.writers)).with(grid)
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let version =
        if let Some(Node::Row(row)) = view.process(ROW) { Some(row.version) } else { None };
    let row = version.map(|version| Chip::held(format!("version {version}")).colour(NEW));
    let stages = Part::flow()
        .with(Part::across().with_all(view.clients().map(|id| client(view, id))))
        .with(Part::frame("Row").of(ROW).with_all(row));
    let mut plot = Plot::new("Writers", "over time");
    if let Some(client) = view.clients().next() {
        plot = plot
            .series(Chip::pending("not done"), past.samples(LEFT, client))
            .series(Chip::held("competing").colour(RETRY), past.samples(ACTIVE, client));
    }
    let arrows = |id| {
        let own = writers(view, id)?;
        let (active, all) = (own.active() as u64, own.config.writers as u64);
        let chip = if active == 0 {
            Chip::pending("idle")
        } else {
            Chip::settled(format!("{active} competing")).colour(RETRY)
        };
        let result = Chip::outlined(format!("{} of {} writes won", own.done, own.writes));
        Some([Connector::new(id, ROW, chip).rate(active, all), Connector::new(ROW, id, result)])
    };
    let figure = Figure::new("writers", Part::column().with(stages).with(plot))
        .arrows(view.clients().filter_map(arrows).flatten())
        .hide(view.servers().skip(1).chain(view.services()));
    Diagram::of(figure).without_messages().legend([
        Chip::settled("competing").colour(RETRY),
        Chip::pending("backing off (conflicts so far)"),
        Chip::settled("done").colour(NEW),
    ])
}

pub(super) fn observe(view: &View, id: NodeId, history: &mut History) {
    let Some(own) = writers(view, id) else { return };
    for (name, value) in [(LEFT, own.config.writers - own.done), (ACTIVE, own.active())] {
        let last = history.last_sample(name, id);
        if last != Some(value as i64) {
            // Samples are joined by straight lines, so a step needs two.
            last.into_iter().chain([value as i64]).for_each(|it| history.sample(name, id, it));
        }
    }
}
