//! The control plane: the store, the controller, the scheduler and the watch cache.

use super::super::controller::Pace;
use super::super::objects::Pod;
use super::super::scheduler::Rating;
use super::super::{Node, Plane};
use super::{View, colour, counters, id, pod_name, size_detail, workloads};
use crate::kit::figure::Part;
use crate::kit::*;
use alloc::format;
use happens_before_primitives::order::CompactSort;

const PENDING_MAX: usize = 3;
const SCORES_MAX: usize = 4;

/// The desired state, and the pods that have no machine yet.
pub(super) fn store(view: &View) -> Part {
    let stored = &view.checker().stored;
    let cell = |pod: &Pod| {
        let chip = Chip::pending(pod_name(pod)).colour(colour(view, pod));
        Part::cell(chip).named(format!("pod-{}", pod.uid)).small()
    };
    let count = stored.unbound().count();
    let shown = if count > PENDING_MAX { PENDING_MAX - 1 } else { count };
    let pending = Part::strip()
        .chip(Chip::plain("no pending pods"))
        .named("pending")
        .slots(2)
        .with_all(stored.unbound().take(shown).map(cell))
        .with_all(
            (count > shown)
                .then(|| Part::cell(Chip::pending(format!("+{}", count - shown))).small()),
        );
    let rollout = workloads(view).into_iter().find(|it| it.versions > 1);
    Part::frame("Store")
        .of(id(view, Plane::Store))
        .with(counters(view, Part::across(), "Desired", |it| Chip::held(it.replicas)))
        .with_all(rollout.map(|it| Part::text(format!("configuration v{}", it.target.version))))
        .with(pending)
}

/// How many pods the controller believes to be running.
pub(super) fn controller(view: &View) -> Part {
    let frame = Part::frame("Controller").of(id(view, Plane::Controller));
    let Some(Node::Controller(own)) = view.process(id(view, Plane::Controller)) else {
        return frame.with(counters(view, Part::across(), "Believed", |_| Chip::pending("?")));
    };
    let cache = own.watcher.cache.as_ref();
    let believed = counters(view, Part::across(), "Believed", |workload| {
        Chip::outlined(cache.map_or_default(|cache| cache.running(&workload.template.name)))
    });
    let pace = own.monitor.pace;
    let pace = (pace != Pace::Normal).then(|| Part::text(format!("evictions {}", pace.word())));
    frame.with(believed).with_all(pace)
}

/// The best scores for the pod that the scheduler has looked at last.
pub(super) fn scheduler(view: &View) -> Part {
    let frame = Part::frame("Scheduler").of(id(view, Plane::Scheduler)).small();
    let Some(Node::Scheduler(own)) = view.process(id(view, Plane::Scheduler)) else { return frame };
    let Some(decision) = &own.latest else { return frame };
    let mut ratings = decision.ratings.clone();
    ratings.order_by_key(|it| (!it.is_feasible, 100 - it.score, it.machine));
    ratings.truncate(SCORES_MAX);
    ratings.order_by_key(|it| it.machine);
    let cell = |rating: &Rating| {
        let chip = match decision.chosen {
            Some(chosen) if chosen.machine == rating.machine => {
                Chip::held(rating.score).colour(colour(view, &decision.pod))
            }
            _ => Chip::outlined(rating.score),
        };
        let name = server_name(rating.machine);
        Part::cell(chip)
            .named(format!("score-{name}"))
            .subtitle(name)
            .struck_if(!rating.is_feasible)
            .small()
    };
    let scores = Part::row().named("scores").with_all(ratings.iter().map(cell));
    let heading = Part::text(format!("scores for {}", pod_name(&decision.pod)));
    frame.with(size_detail(view, Part::column().with(heading).with(scores)))
}

/// The watch cache, with the first pod that it has in the wrong place.
pub(super) fn watch_cache(view: &View) -> Option<Part> {
    let node = view.services().find(|it| *it == id(view, Plane::Cache))?;
    let frame = Part::frame("Cache").of(node).small();
    let Some(Node::Cache(own)) = view.process(node) else { return Some(frame) };
    let stored = &view.checker().stored;
    let mut pods = own.watcher.cache.iter().flat_map(|cache| cache.pods.values());
    let stale = pods.find(|pod| pod.is_active() && !stored.pods.contains_key(&pod.uid));
    let stale = stale.and_then(|pod| {
        let chip = Chip::outlined(pod_name(pod)).colour(colour(view, pod));
        Some(Part::cell(chip).subtitle(format!("still on {}", server_name(pod.machine?))).small())
    });
    Some(frame.with_all(stale))
}
