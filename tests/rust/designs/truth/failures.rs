//! "Find a failure" against the single points of failure that follow from a design's graph.

use super::generate::Design;
use super::{findings, source};
use crate::test_seeds::{fixed_seeds, random_seeds};
use happens_before::design::answers::Inquiry;
use happens_before_test::parallel;
use std::assert_matches;
use std::collections::BTreeSet;

/// A design with so many workers that no fault overloads it, and its single points of failure.
fn case(seed: u64) -> (String, BTreeSet<String>) {
    let mut design = Design::new(seed, [0.05, 0.5, 30.0][(seed % 3) as usize]);
    let (mut lines, mut points) = (
        vec!["set users rate 30\nset users timeout 1s\nset users keys 3".to_string()],
        BTreeSet::new(),
    );
    for part in &design.parts {
        let (name, caller, is_guarded) = (&part.name, &part.caller, design.rng.percent(50));
        lines.push(format!("set {name} workers 1000"));
        let is_optional = part.kind == "third-party" && is_guarded;
        match part.kind {
            _ if is_optional => lines.push(format!(
                "set {caller}->{name} required off\nset {caller}->{name} timeout 200ms"
            )),
            "database" if is_guarded => {
                lines.push(format!("set {name} replicas 1\nset {name} failover on"))
            }
            "service" if part.instances > 1 && is_guarded => {
                lines.push(format!("set {caller}->{name} health-check 200ms"))
            }
            "service" if part.instances > 1 && caller == "gateway" => {}
            "service" if part.instances > 1 => drop(points.insert(format!("{name}-1"))),
            // Users wait for no worker, and can do without a cache.
            _ if part.types.is_empty() || part.kind == "cache" => {}
            _ => drop(points.insert(name.clone())),
        }
    }
    (design.text(&[&lines.join("\n")]), points)
}

/// How many single points of failure there are, how many are missed, and how many are made up.
pub fn measure(seeds: std::ops::Range<u64>) -> [usize; 3] {
    let counts = parallel::map(seeds, parallel::cores(), |seed| {
        let (text, truth) = case(seed);
        let found = findings(&Inquiry::failures(&source(&text), None).finish());
        let found: BTreeSet<String> =
            serde_json::from_value(found["single_points_of_failure"].clone()).expect("names");
        if found != truth {
            println!("seed {seed}: found {found:?} instead of {truth:?} in\n{text}");
        }
        [truth.len(), truth.difference(&found).count(), found.difference(&truth).count()]
    });
    let sums = [0, 1, 2].map(|index| counts.iter().map(|it| it[index]).sum());
    println!("single points of failure, missed and made up: {sums:?}");
    sums
}

#[test]
fn the_single_points_of_failure_are_those_of_the_graph() {
    assert_matches!(measure(fixed_seeds(0..3)), [(1..), 0, 0]);
}

#[test]
#[ignore = "long"]
fn the_single_points_of_failure_are_those_of_many_graphs() {
    assert_matches!(measure(random_seeds(20_000..20_100)), [(1..), 0, 0]);
}
