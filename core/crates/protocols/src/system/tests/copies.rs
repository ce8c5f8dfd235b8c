//! Caches and queues with several copies, and a slowdown of one machine.

use super::*;

#[test]
fn a_cache_with_two_copies_stays_warm_when_one_dies() {
    let base = format!(
        "{APP}; part cache cache; part db database; on app view: get cache, else get db, fill cache
        set users keys 20; set app->cache attempts 2; end 4s"
    );
    passes(&base, "at 3s kill cache; expect db requests > 50 from 3s to 4s");
    passes(&base, "set cache copies 2; at 3s kill cache-1; expect db requests < 3 from 3s to 4s");
}

#[test]
fn a_queue_with_two_copies_delivers_the_messages_of_a_dead_one() {
    let base = format!(
        "{APP}; part jobs queue; part worker worker; on app view: publish jobs; on worker jobs: work 1ms
        set jobs copies 2; set jobs redeliver-after 1s; set app attempts 3; set app timeout 50ms
        at 1s kill worker; at 2s restart worker
        at 3s set users rate 0; end 7s"
    );
    for fault in ["kill jobs-1", "wipe jobs-2; at 1700ms restart jobs-2", "isolate jobs-1"] {
        passes(
            &base,
            &format!(
                "at 1500ms {fault}; expect every message is processed; expect errors = 0 from 2500ms to 4s"
            ),
        );
    }
    passes(
        &base,
        "at 1500ms wipe jobs; at 1700ms restart jobs; expect violated every message is processed",
    );
}

#[test]
fn a_slowdown_can_hit_a_single_instance() {
    let base = format!("{APP}; set app instances 4; set app distribution constant; end 2s");
    passes(
        &base,
        "at 1s set app-1 slowdown 10; expect p50 < 8ms from 1s to 2s; expect p95 > 49ms from 1s to 2s",
    );
    passes(&base, "set app slowdown 10; expect p50 > 49ms");
}
