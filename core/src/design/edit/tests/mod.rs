//! Each edit, from text to text. `random` tries them in any order.

mod map;
mod random;
mod tables;

use super::DesignEdit::{self, *};
use super::{Join, StepChange, apply};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

const NEW: &str = "protocol system
part users users
part app service
request users read 90% -> app
request users write 10% -> app
";

const SHOP: &str = "protocol system
# The shop.
part users users
part gateway balancer
  part app   service  # stateless
part cache cache
part db database
part queue queue
part mailer worker

request users view 90% -> gateway -> app
request users edit 10% -> gateway -> app
on app view: get cache, else get db replica, fill cache // cache-aside
on app edit: put db, delete cache, publish queue
on mailer queue: work

set app instances 3
set app queue 50
set db replicas 1
set app->cache timeout 20ms
at 1s crash cache app-3
at 2s cut app--cache # a bad cable
at 3s kill db-primary
at 4s set app queue 10
at 5s set users users 10
when crash of app-1: slow queue by 5ms for 1s
end   6s

expect cache hit-ratio > 50%
expect app->db replica timeouts = 0
expect users p99 < 300ms
expect users read their own writes
";

fn edited(text: &str, edits: &[DesignEdit]) -> String {
    let step = |text: String, edit| {
        apply(&text, edit).unwrap_or_else(|why| panic!("{edit:?}: {why}\n{text}")).text
    };
    edits.iter().fold(text.into(), step)
}

/// The lines that the edits write.
fn written(text: &str, edits: &[DesignEdit]) -> Vec<String> {
    let is_new = |line: &&str| !text.lines().any(|old| old == *line);
    edited(text, edits).lines().filter(is_new).map(String::from).collect()
}

fn add(kind: &str) -> DesignEdit {
    Add { kind: kind.into(), near: None }
}

fn add_near(kind: &str, near: &str) -> DesignEdit {
    Add { kind: kind.into(), near: Some(near.into()) }
}

fn remove(part: &str) -> DesignEdit {
    Remove { part: part.into() }
}

fn rename(part: &str, name: &str) -> DesignEdit {
    Rename { part: part.into(), name: name.into() }
}

fn connect(from: &str, to: &str) -> DesignEdit {
    Connect { from: from.into(), to: to.into() }
}

fn disconnect(from: &str, to: &str) -> DesignEdit {
    Disconnect { from: from.into(), to: to.into() }
}

fn set(part: &str, setting: &str, value: u64) -> DesignEdit {
    Set { part: part.into(), to: None, setting: setting.into(), value }
}

fn step(request: &str, index: usize, change: StepChange) -> DesignEdit {
    Step { part: "app".into(), request: request.into(), index, change }
}

#[test]
fn a_cache_and_a_database_become_cache_aside_in_either_order() {
    let replica = || set("db", "replicas", 1);
    for edits in
        [[add("cache"), add("database"), replica()], [add("database"), replica(), add("cache")]]
    {
        let expected = [
            "on app read: get cache, else get db replica, fill cache",
            "on app write: put db, delete cache",
            "set db replicas 1",
        ];
        assert_eq!(written(NEW, &edits)[2..], expected);
    }
}

#[test]
fn a_cdn_goes_in_front_of_a_balancer_in_either_order() {
    for edits in [[add("cdn"), add("balancer")], [add("balancer"), add("cdn")]] {
        assert_eq!(written(NEW, &edits)[2], "request users read 90% -> cdn -> gateway -> app");
    }
}

#[test]
fn a_balancer_in_front_of_an_inner_service_keeps_the_callers_settings() {
    let before = edited(NEW, &[add("service")]) + "set app->backend attempts 3\n";
    let after = edited(&before, &[add_near("balancer", "backend")]);
    for line in [
        "on app read: call gateway",
        "on gateway read: call backend",
        "set app->gateway attempts 3",
    ] {
        assert!(after.contains(line), "{after}");
    }
    assert_eq!(edited(&after, &[remove("gateway")]), before);
}

#[test]
fn a_queue_comes_with_a_worker_whose_writes_invalidate_a_later_cache() {
    let edits = [add("queue"), add("database"), connect("worker", "db"), add("cache")];
    let expected = [
        "on app write: put db, delete cache, publish jobs",
        "on worker jobs: work, put db, delete cache",
    ];
    assert_eq!(written(NEW, &edits)[5..], expected);
}

#[test]
fn the_first_region_holds_the_system_and_the_second_its_replicas() {
    let edits = [add("region"), add("database"), set("db", "replicas", 1), add("region")];
    let expected = [
        "set app region east",
        "set db replicas 1",
        "set db region east",
        "set db replica-region west",
    ];
    assert_eq!(written(NEW, &edits)[5..], expected);
}

#[test]
fn removing_a_part_that_was_just_added_restores_the_text() {
    let variants = [
        NEW.into(),
        NEW.trim_end().into(),
        format!("\u{feff}{}", NEW.replace('\n', "\r\n")),
        SHOP.into(),
    ];
    for (text, kind) in variants
        .iter()
        .flat_map(|it| crate::design::PartKind::ALL.iter().map(move |kind| (it, kind)))
    {
        let added = apply(text, &add(kind.word())).unwrap();
        assert_eq!(text.contains('\r'), !added.text.replace("\r\n", "").contains('\n'));
        assert_eq!(&edited(&added.text, &[remove(&added.part.unwrap())]), text, "{kind:?}");
    }
}

#[test]
fn renaming_changes_names_but_not_keywords_that_look_like_them() {
    assert_eq!(
        edited(SHOP, &[rename("app", "web")]),
        SHOP.replace("app   ", "app ").replace("app", "web")
    );
    let expected = [
        "part emails queue",
        "on app edit: put db, delete cache, publish emails",
        "on mailer emails: work",
        "when crash of app-1: slow emails by 5ms for 1s",
    ];
    assert_eq!(written(SHOP, &[rename("queue", "emails")]), expected);
    let expected = ["at 5s set käufer users 10", "expect käufer p99 < 300ms"];
    assert_eq!(written(SHOP, &[rename("users", "käufer")])[3..], expected);
}

#[test]
fn removing_a_part_removes_it_from_faults_and_expectations_but_keeps_comments() {
    let expected = [
        "on app view: get db replica // cache-aside",
        "on app edit: put db, publish queue",
        "at 1s crash app-3",
        "# a bad cable",
    ];
    assert_eq!(written(SHOP, &[remove("cache")]), expected);
    let summary = apply(SHOP, &remove("mailer")).unwrap().summary;
    assert_eq!(
        summary,
        "Removed mailer, and with it queue. Removed 1 line that no longer applies."
    );
}

#[test]
fn faults_follow_instances_whose_names_change() {
    let expected = ["at 1s crash cache", "when crash of app: slow queue by 5ms for 1s"];
    assert_eq!(written(SHOP, &[set("app", "instances", 1)]), expected);
    let expected =
        ["on app view: get cache, else get db, fill cache // cache-aside", "at 3s kill db"];
    assert_eq!(written(SHOP, &[set("db", "replicas", 0)]), expected);
}

#[test]
fn buttons_follow_a_part() {
    let text =
        format!("{SHOP}# button: \"A larger cache\" set cache size 5000; at 1s crash cache\n");
    let renamed = edited(&text, &[rename("cache", "redis")]);
    assert!(renamed.ends_with("\"A larger cache\" set redis size 5000; at 1s crash redis\n"));
    assert!(!edited(&text, &[remove("cache")]).contains("button"));
    let text = format!("{SHOP}# button: \"Write through\" on app edit: put db, put cache\n");
    let renamed = edited(&text, &[rename("cache", "redis"), rename("app", "web")]);
    assert!(renamed.ends_with(" on web edit: put db, put redis\n"));
}

#[test]
fn disconnecting_drops_the_calls_settings_and_expectations() {
    let text = format!("{SHOP}set app->db attempts 2\n");
    let after = edited(&text, &[connect("mailer", "db"), disconnect("app", "db")]);
    assert!(after.contains("on app view: get cache //") && !after.contains("app->db"), "{after}");
}

#[test]
fn steps_move_and_join() {
    let cases = [
        (step("edit", 2, StepChange::Join(Join::And)), "put db, delete cache and publish queue"),
        (step("edit", 2, StepChange::Join(Join::Else)), "put db, delete cache, else publish queue"),
        (step("edit", 0, StepChange::Later), "delete cache, put db, publish queue"),
        (step("view", 2, StepChange::Earlier), "fill cache, get cache, else get db replica"),
        (step("view", 1, StepChange::Earlier), "get db replica, else get cache, fill cache"),
        (step("view", 0, StepChange::Remove), "get db replica, fill cache"),
        (step("view", 1, StepChange::Replica(false)), "get cache, else get db, fill cache"),
    ];
    for (edit, steps) in cases {
        let lines = written(SHOP, &[edit]);
        assert!(lines.len() == 1 && lines[0].contains(&format!(": {steps}")), "{lines:?}");
    }
}

#[test]
fn a_hop_moves_into_an_on_line_once_it_is_not_the_last_step() {
    let text = "protocol system\npart u users\npart app service\npart api service\npart db database\n\
                request u read -> app -> api -> db\n";
    let expected = [
        "part cache cache",
        "request u read 100% -> app",
        "on app read: get cache, else call api, fill cache",
        "on api read: get db",
    ];
    assert_eq!(written(text, &[add("cache")]), expected);
}

#[test]
fn shares_keep_adding_up() {
    let edits = [
        add("database"),
        AddRequest { users: "users".into() },
        RenameRequest { request: "read2".into(), name: "search".into() },
        Share { users: "users".into(), request: "search".into(), share_ppm: 500_000 },
    ];
    let expected = [
        "request users read 45% -> app",
        "request users write 5% -> app",
        "request users search 50% -> app",
    ];
    assert_eq!(written(NEW, &edits)[1..4], expected);
    let text = edited(NEW, &edits);
    assert!(text.contains("on app search: get db"));
    let removal = RemoveRequest { users: "users".into(), request: "search".into() };
    assert_eq!(edited(&text, &[removal]), edited(NEW, &edits[..1]));
}

#[test]
fn goals_and_promises_are_expect_lines() {
    let promise =
        |is_promised| Promise { check: "Users read their own writes".into(), is_promised };
    let goal = |property: &str| Expect { property: property.into() };
    let text = edited(NEW, &[goal("p99 < 1s"), promise(true), goal("p99 < 50ms")]);
    assert_eq!(text, format!("{NEW}expect p99 < 50ms\nexpect users read their own writes\n"));
    assert_eq!(edited(&text, &[promise(false), RemoveGoal { line: 6 }]), NEW);
}

#[test]
#[cfg(feature = "catalogue")]
fn every_ready_design_takes_any_part_and_any_new_name() {
    let texts = crate::catalogue::CATALOGUE.iter().map(|entry| entry.text);
    let designs: Vec<_> = texts.filter(|text| text.contains("\nprotocol system")).collect();
    assert!(!designs.is_empty());
    for text in designs {
        let kinds = crate::design::PartKind::ALL.iter();
        edited(text, &kinds.map(|kind| add(kind.word())).collect::<Vec<_>>());
        let design = |text: &str| super::parsed(text).unwrap().design().unwrap();
        for part in design(text).parts {
            let back = edited(text, &[rename(&part.name, "other"), rename("other", &part.name)]);
            assert_eq!((design(&back), back.lines().count()), (design(text), text.lines().count()));
        }
    }
}

#[test]
fn a_refusal_says_why() {
    let task = format!("{SHOP}goal \"Warm it\" cache hit-ratio > 90%\n");
    let cases = [
        (SHOP, remove("app"), "there would be no requests"),
        (SHOP, remove("nobody"), "no part called “nobody”"),
        (SHOP, disconnect("app", "db"), "leave db unconnected"),
        (SHOP, connect("mailer", "gateway"), "cycle"),
        (SHOP, connect("app", "db"), "already connected"),
        (SHOP, rename("app", "db"), "already called db"),
        (SHOP, rename("app", "a\nend 1s"), "cannot contain"),
        (SHOP, rename("app", "else"), "keyword"),
        (SHOP, rename("cache", "app-2"), "could refer to either"),
        (SHOP, set("app", "instances", 0), "from 1 to 300"),
        (SHOP, set("app", "ttl", 1), "no setting of app"),
        (SHOP, RemoveGoal { line: 0 }, "not an expectation"),
        (&task, remove("cache"), "\"Warm it\""),
        ("protocol system\npart app\n", add("cache"), "Fix line 2"),
    ];
    for (text, edit, reason) in cases {
        let refusal = apply(text, &edit).unwrap_err();
        assert!(refusal.contains(reason), "{edit:?}: {refusal}");
    }
}

#[test]
fn a_connection_back_to_a_service_is_a_callback() {
    let line = "on mailer queue: work, call app callback";
    assert_eq!(written(SHOP, &[connect("mailer", "app")]), [line]);
    let step = |part: &str, request: &str, verb: &str, target: &str| AddStep {
        part: part.into(),
        request: request.into(),
        verb: verb.into(),
        target: Some(target.into()),
    };
    let text = edited(SHOP, &[step("mailer", "queue", "call", "app")]);
    assert!(text.contains(line));
    assert_eq!(
        written(&text, &[step("app", "callback", "put", "db")]),
        ["on app callback: put db"]
    );
    let refusal = apply(&text, &step("app", "callback", "publish", "queue")).unwrap_err();
    assert!(refusal.contains("closes a cycle of calls"), "{refusal}");
}

#[test]
fn a_path_that_ends_with_a_callback_can_be_branched() {
    let more = "part back service\npart bots users\nrequest bots scan -> app\n";
    let text = format!("{NEW}{more}")
        .replace("read 90% -> app", "read 90% -> app -> back -> call app done");
    let text = edited(&text, &[connect("bots", "back")]);
    assert!(text.contains("request bots read2 10% -> back -> call app done\n"), "{text}");
}
