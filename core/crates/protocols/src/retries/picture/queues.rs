//! The servers' queues, with the requests that nobody waits for any more, above the load over time.

use super::*;
use crate::common::pictures::violations::is_violated;
use crate::retries::declare::Invariant;

const SLOTS: usize = 16;
/// A client is as wide as the labels of its three arrows, which are side by side on a phone.
const CALLER_WIDTH: &str = "new 280/s and retries 280/s and too late 300/s";
/// With more servers than this, none shows its queue.
const QUEUES_MAX: usize = 5;

fn queue_name(view: &View, id: NodeId) -> String {
    format!("queue-{}", view.name(id))
}

fn server(view: &View, id: NodeId) -> Part {
    let (pool, frame) = (pool(view, id), Part::frame("Server").of(id).small());
    if view.servers().count() > QUEUES_MAX {
        return frame.subtitle(format!("{} queued", queue_length(&pool)));
    }
    let cells = queue_cells(&pool, SLOTS).into_iter().map(request);
    let strip = queue_strip(&queue_name(view, id), cells, SLOTS);
    Part::row().flush().with(strip).with(frame.with(worker_row(&pool, request)))
}

/// New requests, those together with the retries, and goodput.
fn offered_load(view: &View) -> Plot {
    let (meter, now_us, config) = (view.meter(), view.now_us(), view.config());
    let [new, retries] = [Measure::Load, Measure::Retries].map(|it| samples(meter, it, now_us));
    let offered: Vec<(u64, i64)> = new
        .iter()
        .zip(retries)
        .map(|(&(at_us, new), (_, retries))| (at_us, new + retries))
        .collect();
    let label = format!("with retries {}", offered.last().map_or_default(|last| last.1));
    let plot = Plot::new("Load", "requests per second");
    let plot = plot.series(Chip::held(label).colour(RETRY), offered);
    let lines = [
        (Measure::Load, Chip::held("new").colour(NEW)),
        (Measure::Goodput, Chip::settled("goodput")),
    ];
    let plot = with_lines(plot, meter, now_us, &lines);
    let servers = if config.fans_out { 1 } else { view.servers().count() as u64 };
    let capacity = config.work.capacity() * servers;
    // A capacity far above the load would flatten the lines.
    let is_near = capacity <= 4 * config.load.per_second * view.clients().count() as u64;
    if is_near { plot.rule(capacity as i64, format!("capacity {capacity}")) } else { plot }
}

pub(super) fn diagram(view: &View) -> Diagram {
    let (config, rates) = (view.config(), Rates::of(view));
    let (servers, callers): (Vec<NodeId>, Vec<NodeId>) =
        (view.servers().collect(), view.clients().chain(view.services()).collect());
    let waiting: u64 = servers.iter().map(|&id| queue_length(&pool(view, id))).sum();
    let area = Part::area("Queues").small().named("servers");
    let area =
        area.subtitle(format!("{waiting} of {} places taken", config.work.queue * servers.len()));
    let area = area.with_all(servers.iter().map(|&id| server(view, id)));
    let width = if callers.len() == 1 { CALLER_WIDTH } else { "" };
    let clients = Part::across()
        .named("callers")
        .with_all(callers.iter().map(|&id| caller(view, id, true).as_wide_as(width)));
    let lead = Part::column().with(Part::flow().with(clients).with(area)).with(offered_load(view));

    let replies = rates.between(&servers, &callers, &[Kind::Reply.index()]);
    let is_late = replies > 0 && view.meter().read(Measure::Goodput, view.now_us()) == Some(0);
    let is_storm = is_late && is_violated(view, Invariant::Recovery);
    let chip = Chip::outlined(if is_late { "too late" } else { "replies" }).wrong_if(is_storm);
    let note = Note::new("replies", "The overload sustains itself", "").wrong_if(true);
    let mut figure = Figure::new("queues", lead)
        .arrows(requests(view, &rates))
        .arrow(stream("servers", "callers", chip, replies, config.load.per_second).named("replies"))
        .notes(is_storm.then_some(note))
        .support(latency(view));
    if let Some(&id) = servers.last().filter(|_| servers.len() <= QUEUES_MAX) {
        let cells = queue_cells(&pool(view, id), SLOTS);
        let expired = cells.iter().take_while(|chip| chip.fill == Fill::Pending).count();
        if let Some(last) = expired.checked_sub(1) {
            // Only the even cells are drawn at every size.
            let [from, to] = [last & !1, 0].map(|slot| format!("{}-{slot}", queue_name(view, id)));
            figure = figure.bracket(from, to, Chip::plain("client has given up"));
        }
    }
    Diagram::of(figure).without_messages().legend([
        Chip::settled("new request").colour(NEW),
        Chip::settled("retry").colour(RETRY),
        Chip::pending("expired: wasted work").colour(NEW),
    ])
}
