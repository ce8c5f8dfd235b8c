//! Passwords, one-time codes and sessions.

use super::*;

#[test]
fn a_stolen_code_is_used_up_and_then_out_of_date() {
    let run = play(&format!(
        "{ALICE}at 1s c2 impersonate alice\nat 2s c1 leak\nat 3s c2 impersonate alice\n\
         at 4s crash n1\nat 5s restart n1\nat 59s c2 impersonate alice\n\
         at 60s c2 impersonate alice\nend 61s"
    ));
    assert_eq!(
        answers(&run, "impersonate"),
        ["wrong password", "code already used", "code already used", "wrong code"]
    );
}

#[test]
fn a_second_login_has_to_wait_for_the_next_code() {
    let run = play(&format!("{ALICE}at 29s c2 login alice\nat 30s c2 login alice\nend 31s"));
    assert_eq!(answers(&run, "login"), ["ok", "code already used", "ok"]);
}

#[test]
fn a_retry_is_not_a_second_use() {
    let run = play(&format!("{ALICE}drop n1->c1 session #1"));
    assert_eq!(answers(&run, "login"), ["ok"]);
    assert_eq!(field(&run, "n1", "logins"), "1");
}

#[test]
fn reinstating_an_account_does_not_bring_its_sessions_back() {
    let run = play(&format!(
        "{ALICE}at 1s c2 revoke alice\nat 31s c1 read x\nat 31s c2 login alice\n\
         at 32s c2 reinstate alice\nat 33s c1 read x\nat 34s c1 login alice\nat 35s c1 read x\nend 36s"
    ));
    assert_eq!(answers(&run, "read"), ["account revoked", "account revoked", "ok"]);
    assert_eq!(answers(&run, "login"), ["ok", "account revoked", "ok"]);
}

#[test]
fn a_reused_code_is_noticed_even_if_a_later_code_was_used_first() {
    let text = "protocol access with bug code-reusable\nclient c1\nclient c2\n\
                at 0s step c2 by -30s\nat 1s c1 login alice\nat 2s c2 login alice\n";
    assert_eq!(violated(&play(text)), [""; 0]);
    let run = play(&format!("{text}at 3s c2 login alice"));
    assert_eq!(answers(&run, "login"), ["ok"; 3]);
    assert_eq!(violated(&run), ["One-time use"]);
}
