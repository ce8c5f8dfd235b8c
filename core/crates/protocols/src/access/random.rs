//! Random runs: users at work under a policy that keeps changing, and some attackers.

use crate::kit::*;
use alloc::format;

/// The length of a run, in its longest latencies.
const LATENCIES: u64 = 500;
const USERS: [&str; 2] = ["alice", "bob"];
const POLICY: [&str; 6] = [
    "allow viewer read wiki",
    "allow editor write wiki",
    "allow alice read payroll",
    "inherit editor viewer",
    "assign alice editor",
    "assign bob viewer",
];
const CHANGES: [&str; 10] = [
    "revoke alice",
    "revoke bob",
    "reinstate alice",
    "unassign alice editor",
    "unassign editor viewer",
    "assign bob editor",
    "inherit viewer editor",
    "deny viewer any wiki",
    "retract viewer any wiki",
    "retract viewer read wiki",
];

pub(super) fn adjust(draft: &mut Draft, latency_us: u64, rng: &mut Rng) {
    let servers = draft.get("nodes").and_then(|it| it.trim().parse().ok()).unwrap_or(2);
    draft.remove("client");
    for (client, user) in (1..).zip(USERS) {
        let (every_us, other) = (latency_us * rng.between(5, 12), rng.between(2, servers));
        draft.put(format!(
            "client c{client} every {every_us}us read wiki or write wiki or read wiki n{other}"
        ));
        draft.put(format!("at 0s c{client} login {user}"));
    }
    // The administrator keeps working, so that a run has progress even if every user is revoked.
    draft.put(format!("client c3 every {}us allow auditor read audit", latency_us * 40));
    draft.put("client c4");
    for change in POLICY {
        draft.put(format!("at 0s c3 {change}"));
    }
    for _ in 0..rng.between(4, 12) {
        let (user, service) = (rng.between(0, 1) as usize, rng.between(2, servers));
        let (client, user) = (user + 1, USERS[user]);
        let actions = match rng.between(0, 7) {
            0 => alloc::vec![format!("c{client} login {user}")],
            1 => alloc::vec![format!("c{client} forge write payroll")],
            2 => alloc::vec![format!("tell n{service} compromise")],
            3 => alloc::vec![
                format!("c{client} login {user}"),
                format!("c{client} leak"),
                format!("c4 impersonate {user}"),
                "c4 read wiki".into(),
            ],
            _ => alloc::vec![format!("c3 {}", rng.pick(&CHANGES))],
        };
        let start = rng.between(10, LATENCIES * 4 / 5);
        for (step, action) in (0..).zip(actions) {
            draft.put(format!("at {}us {action}", (start + 5 * step) * latency_us));
        }
    }
    crate::common::random::shorten(draft, latency_us, LATENCIES);
}
