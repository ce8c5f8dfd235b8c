//! The figure `scaling`: the number of servers and the load over time, above a small pipeline.

use super::*;

/// The most servers in one row.
const COLUMNS_MAX: usize = 3;

pub(super) fn figure(view: &View, past: &Past, controller: NodeId) -> Figure {
    let cell = |id| {
        let words = match queue_length(&pool(view, id)) {
            0 => standing(view, id)
                .or_else(|| Some(format!("{}% busy", server(view, id)?.utilisation()))),
            waiting => Some(format!("{waiting} waiting")),
        };
        server_cell(view, id, false).subtitle(words.unwrap_or_default()).as_wide_as("100% busy")
    };
    let servers = Part::grid(COLUMNS_MAX).with_all(view.servers().map(cell));
    let pipeline = Part::flow()
        .with(Part::row().with_all(clients_and_balancers(view)))
        .with(Part::area("").small().named("servers").with(servers))
        .with(middle(view, controller).small());
    let load = match view.config().plots_queue {
        true => queue_plot(view.meter(), view.now_us()),
        false => plots::load_plot(view),
    };
    let lead = Part::column()
        .with(Part::from(plots::servers_plot(view, past, controller)).grow())
        .with(Part::from(load).optional())
        .with(pipeline);
    let to_servers = Connector::new("balancers", "servers", Chip::outlined(""));
    Figure::new("scaling", lead).arrows([incoming(view, &Rates::of(view)), to_servers])
}
