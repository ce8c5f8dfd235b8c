//! Policies that a scenario states, with the results of Casbin's tests.

use super::*;

/// The requests that pass, of all combinations of these users, actions and resources.
fn passing(
    policy: &str,
    users: [&str; 2],
    actions: [&str; 2],
    resources: [&str; 2],
) -> Vec<String> {
    let mut text = "protocol access\nclient c1\n".to_string();
    text.extend(policy.split("; ").map(|change| format!("at 0s c1 {change}\n")));
    let mut requests = Vec::new();
    for user in users {
        text += &format!("at 0s c1 login {user}\n");
        for (resource, action) in resources.iter().flat_map(|it| actions.map(|action| (it, action)))
        {
            text += &format!("at 0s c1 try {action} {resource}\n");
            requests.push(format!("{user} {action} {resource}"));
        }
    }
    let run = play(&text);
    assert_eq!(violated(&run), [""; 0]);
    let operations = run.operations().into_iter().skip(policy.split("; ").count());
    let results: Vec<_> = operations.filter(|it| !it.request.starts_with("login")).collect();
    assert!(results.len() == 8 && results.iter().all(|it| ["ok", "denied"].contains(&&*it.answer)));
    requests.into_iter().zip(results).filter(|(_, it)| it.answer == "ok").map(|it| it.0).collect()
}

fn casbin(more: &str) -> Vec<String> {
    let policy = format!(
        "allow alice read data1; allow bob write data2; allow data2_admin read data2; \
         allow data2_admin write data2; {more}"
    );
    passing(&policy, ["alice", "bob"], ["read", "write"], ["data1", "data2"])
}

/// `TestRBACModel`.
#[test]
fn four_of_eight_requests_pass() {
    assert_eq!(
        casbin("assign alice data2_admin"),
        ["alice read data1", "alice read data2", "alice write data2", "bob write data2"]
    );
}

/// `TestRBACModelWithDeny`.
#[test]
fn a_deny_rule_wins() {
    assert_eq!(
        casbin("deny alice write data2; assign alice data2_admin"),
        ["alice read data1", "alice read data2", "bob write data2"]
    );
}

/// `TestImplicitPermissionAPI`.
#[test]
fn a_role_inherits_from_two_others() {
    let passed = casbin(
        "allow data1_admin read data1; allow data1_admin write data1; assign alice admin; \
         inherit admin data1_admin; inherit admin data2_admin",
    );
    let alice = ["alice read data1", "alice write data1", "alice read data2", "alice write data2"];
    assert_eq!(passed, [&alice[..], &["bob write data2"]].concat());
}

#[test]
fn wildcards_cycles_and_inherited_denials_work_with_any_names() {
    let policy = "allow a any pods; allow b get \"*\"; inherit a b; inherit b a; assign ann a; \
                  inherit c b; assign joe c; deny d any secrets; inherit c d";
    assert_eq!(
        passing(policy, ["ann", "joe"], ["get", "delete"], ["pods", "secrets"]),
        ["ann get pods", "ann delete pods", "ann get secrets", "joe get pods", "joe delete pods"]
    );
}

#[test]
fn a_new_right_works_at_once_and_a_lost_one_ends_with_the_token() {
    for (revocation, afterwards) in [("expiry", "ok"), ("introspection", "denied")] {
        let run = play(&format!(
            "{ALICE}set revocation {revocation}\nat 1s c1 write x\nat 2s c2 allow alice write x\n\
             at 3s c1 write x\nat 4s c2 retract alice write x\nat 5s c1 write x\n\
             at 304s c1 write x\nend 305s"
        ));
        assert_eq!(answers(&run, "write"), ["denied", "ok", afterwards, "denied"]);
    }
}

#[test]
fn a_late_copy_of_a_change_does_not_undo_a_later_one() {
    let run = play(&format!(
        "{ALICE}hold c2->n1 change #1\nat 2s c2 retract alice read x\n\
         at 3s deliver c2->n1 change #1\nat 4s c1 read x"
    ));
    assert_eq!(answers(&run, "read"), ["denied"]);
}
