//! Outside values, recovery and the pictures.

mod login;
mod picture;
mod policy;
mod revocation;

use super::rules::Rule;
use crate::kit::*;
use crate::testing::{field, play, random_runs_find, verdict_on, violated};
use alloc::format;
use happens_before::run::Run;

/// c1 is logged in as alice, who may read x, and c2 is the administrator. A message takes 1 µs.
const ALICE: &str = "protocol access\nlatency 1us\ndisk 0ms\nclient c1\nclient c2\n\
                     at 0s c2 allow alice read x\nat 0s c1 login alice\n";

/// The answers to the operations that start with this word.
fn answers(run: &Run, word: &str) -> Vec<String> {
    let operations = run.operations().into_iter();
    operations.filter(|it| it.request.starts_with(word)).map(|it| it.answer).collect()
}

#[test]
fn random_runs_find_every_bug() {
    random_runs_find("access", Rule::TABLE, 0..1_500);
}

#[test]
fn a_request_needs_a_login_and_a_service_that_exists() {
    let run = play(&format!("{ALICE}at 1s c2 read x\nat 2s c1 read x n9\nat 3s c1 read x n3"));
    assert_eq!(answers(&run, "read"), ["not logged in", "no such service", "ok"]);
}

#[test]
fn a_forged_token_fails_introspection_even_if_the_service_skips_the_signature() {
    let text = format!("{ALICE}set revocation introspection\nat 1s c1 forge write x");
    let run = play(&text.replace("protocol access", "protocol access with bug no-signature-check"));
    assert_eq!(answers(&run, "forge"), ["revoked"]);
}

#[test]
fn a_compromised_service_reuses_new_tokens_until_it_is_cleaned() {
    let run = play(&format!(
        "{ALICE}set token-lifetime 1s\nat 500ms tell n2 compromise\nat 1s c1 read x\n\
         at 3s c1 read x\nat 4s tell n2 clean\nat 5s c1 read x"
    ));
    assert_eq!([field(&run, "n3", "rejected"), field(&run, "n3", "allowed")], ["2", "0"]);
}

#[test]
fn each_decision_is_logged_once_whenever_the_servers_crash() {
    for at in (300..480).step_by(6) {
        let text = format!(
            "protocol access\nnodes 2\nseed {at}\nlatency 20ms\ndisk 10ms\nduplicate 20%\nclient c1\n\
             at 0s c1 allow alice read x\nat 0s c1 login alice\nat 280ms c1 read x\n\
             at 280ms c1 read y\nat {at}ms crash all\nat 600ms restart all\nend 5s"
        );
        let run = play(&text);
        let count = |node, name| field(&run, node, name).parse::<u64>().expect("a number");
        assert_eq!(answers(&run, "read"), ["ok", "denied"], "{at}");
        assert_eq!(
            count("n1", "audited"),
            count("n2", "allowed") + count("n2", "rejected"),
            "{at}"
        );
        assert!(verdict_on("Audit completeness", &text).starts_with("holds"), "{at}");
    }
}

#[test]
fn losing_either_disk_leaves_the_audit_log_incomplete() {
    for (node, afterwards) in [("n1", ""), ("n2", "at 4s c1 read x")] {
        let lines =
            format!("at 1s c1 read x\nat 2s wipe {node}\nat 3s restart {node}\n{afterwards}");
        assert_eq!(violated(&play(&format!("{ALICE}{lines}"))), ["Audit completeness"], "{node}");
    }
}

#[test]
fn a_decision_is_missing_only_once_nothing_can_bring_it() {
    let text = format!("{ALICE}at 1s cut n1--n2\nat 2s c1 read x\nend 3s");
    assert!(verdict_on("Audit completeness", &text).starts_with("unknown"));
    let lossy = text.replace("protocol access", "protocol access with bug audit-without-retry");
    assert_eq!(violated(&play(&lossy)), ["Audit completeness"]);
    let late = lossy.replace("cut n1--n2", "latency n2->n1 5s");
    assert_eq!(violated(&play(&late)), [""; 0]);
}
