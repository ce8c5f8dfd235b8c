//! How things stand: how many pods are desired, and how many run.

use super::{Orchestration, Plane};
use crate::common::explain::situation::{are, others, quoted, stopped};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<Orchestration>) -> Situation {
    let checker = view.checker();
    let machines =
        || view.servers().zip(&checker.actual).filter(|(id, _)| view.process(*id).is_some());
    let containers =
        || machines().flat_map(|(_, containers)| containers).filter(|it| !it.is_crashing);
    let counts = checker.stored.workloads.iter().map(|(name, workload)| {
        (name, workload.replicas, containers().filter(|it| it.pod.template.name == *name).count())
    });
    let (desired, pending) =
        (counts.clone().map(|it| it.1 as u64).sum(), checker.stored.unbound().count() as u64);
    let pending = (pending > 0).then(|| format!("{} waiting for a machine", are(pending, "pod")));
    let Some((name, desired, running)) = counts.clone().find(|it| it.1 != it.2) else {
        return Situation::new(format!(
            "{} desired, and {} running",
            are(desired, "pod"),
            others(desired, ["is", "are"])
        ))
        .and(pending);
    };
    let gap = format!(
        "{} desired for {}, but {} running",
        are(desired as u64, "pod"),
        quoted(name),
        others(running as u64, ["is", "are"])
    );
    let needed = [Plane::Store, Plane::Controller].map(|it| it.id(view.kernel().servers));
    let obstacle =
        needed.into_iter().find_map(|id| stopped(view, id)).filter(|_| running < desired);
    Situation::new(&gap).and(pending).stuck(&format!("{gap} and none can be created"), obstacle)
}
