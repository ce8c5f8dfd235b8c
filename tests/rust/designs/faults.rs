//! Faults and settings that name parts and regions.

use super::{SHOP, play, shop_with, started};
use happens_before::design::{Metric, Period, Subject};
use happens_before::process::NodeId;
use happens_before::run::Run;
use happens_before::view::Status;

fn down(lines: &str) -> Vec<String> {
    let nodes = play(&shop_with(lines)).stage().nodes.into_iter();
    nodes.filter(|node| node.status == Status::Down).map(|node| node.name).collect()
}

/// The other nodes that a node can send to after these lines.
fn reached(lines: &str, from: &str) -> String {
    let mut run = started(&shop_with(lines));
    run.seek(10_000);
    let nodes = || (0..).map(NodeId).zip(run.names());
    let (from, _) = nodes().find(|(_, name)| *name == from).expect("a node");
    let open =
        nodes().filter(|(to, _)| *to != from && run.world().kernel.links.connected(from, *to));
    open.map(|(_, name)| name.as_str()).collect::<Vec<_>>().join(" ")
}

fn during(run: &Run, metric: Metric, second: u64) -> u64 {
    let period = Period::Between(second * 1_000_000, (second + 1) * 1_000_000);
    run.measure_design(Subject::Whole, metric, period).expect("a value")
}

#[test]
fn a_part_or_region_stands_for_its_nodes() {
    assert_eq!(down("at 1s crash db"), ["db-primary", "db-replica"]);
    assert_eq!(
        down("at 1s kill eu db-monitor; at 2s restart app-2"),
        ["app-1", "cache", "db-monitor"]
    );
    let trigger = "when crash of app: kill cache";
    assert_eq!(down(&format!("{trigger}; at 1s crash app-2")), ["app-2", "cache"]);
    assert_eq!(down(&format!("{trigger}; at 1s crash db-replica")), ["db-replica"]);
}

#[test]
fn links_are_cut_and_healed_for_whole_parts() {
    let cut = "at 1ms cut db--app";
    assert_eq!(reached(cut, "app-2"), "app-1 cache db-monitor shoppers");
    let healed = format!("{cut}; at 2ms heal eu--db-replica");
    assert_eq!(reached(&healed, "app-2"), "app-1 cache db-replica db-monitor shoppers");
    assert_eq!(reached("at 1ms partition eu | db", "app-2"), "app-1 cache shoppers");
}

#[test]
fn isolation_adds_up_and_includes_the_users() {
    let both = "at 1ms isolate eu; at 2ms isolate db";
    assert_eq!(reached(both, "app-1"), "app-2 cache");
    assert_eq!(reached(both, "shoppers"), "db-monitor");
    assert_eq!(reached(&format!("{both}; at 3ms heal"), "app-1"), reached("", "app-1"));
    let after_partition = "at 1ms partition eu | db; at 2ms isolate app";
    assert_eq!(reached(after_partition, "app-1"), "app-2");
    assert_eq!(reached(after_partition, "shoppers"), "cache db-primary db-replica db-monitor");
}

#[test]
fn link_faults_and_regions_show_in_the_measurements() {
    let run = |lines: &str| {
        play(&format!(
            "protocol system\nlatency 0ms\npart u users\npart app service\nrequest u view -> app\n\
             set app instances 3\nset app time 0\npart eu region\npart us region\n\
             set us latency 70ms\nset u region eu\nend 3s\n{lines}"
        ))
    };
    let mean_us = |lines| during(&run(lines), Metric::MeanLatency, 2);
    let local_us = mean_us("set app region eu");
    assert!(local_us <= 1, "{local_us}");
    assert_eq!(mean_us("set app region us") - local_us, 140_000);
    assert_eq!(mean_us("latency u->app 9ms") - local_us, 9_000);
    assert_eq!(mean_us("at 1s latency app->eu 9ms") - local_us, 9_000);
    for fault in ["loss u->app 100%", "cut u->app request", "clog app--u for 1500ms"] {
        let run = run(&format!("at 500ms {fault}"));
        assert_eq!(during(&run, Metric::Throughput, 1), 0, "{fault}");
        assert_eq!(during(&run, Metric::Throughput, 2) > 200, fault.starts_with("clog"), "{fault}");
    }
}

#[test]
fn a_setting_reaches_running_nodes_and_those_that_restart() {
    for outage in ["", "at 500ms kill app; at 1500ms restart app"] {
        let mut run = play(&shop_with(&format!("at 1s set app errors 100%; {outage}")));
        assert_eq!(during(&run, Metric::Availability, 3), 0);
        assert_eq!(run.world().kernel.design_at(1_000_000), run.design());
        let before = run.world().kernel.design_at(999_999);
        assert_ne!(before, run.design());
        run.seek(900_000);
        assert_eq!(before, run.design());
    }
}

#[test]
fn an_edited_run_equals_a_fresh_one() {
    let (mut run, mut text) = (play(SHOP), SHOP.to_string());
    for line in [
        "at 3s isolate cache",
        "at 2s set shoppers rate 80",
        "at 3500ms set app instances 4",
        "expect no acknowledged write is lost",
        "expect app p99 < 1ms",
        "goal \"Quick\" p50 < 1s",
        "at 3900ms heal",
        "set db shards 2",
    ] {
        text += &format!("{line}\n");
        run.edit(&text).expect("a valid design");
        let fresh = crate::play::play_unjudged(&text);
        assert_eq!((run.names(), run.digest()), (fresh.names(), fresh.digest()), "{line}");
        assert_eq!((run.finish(), run.goals()), (fresh.verdicts(), fresh.goals()), "{line}");
    }
    run.seek(1_000_000);
    run.act("set app instances 6").expect("it gets more nodes");
    assert!(run.inspect("app-6").is_some());
}

#[test]
fn every_offered_action_can_be_done() {
    let text = shop_with("at 1ms crash app; at 1ms loss app->db 1%; # button: \"Go\" isolate eu");
    let at_cursor = || {
        let mut run = started(&text);
        run.seek(2_000);
        run
    };
    let run = at_cursor();
    let bar: Vec<String> = run.actions().into_iter().map(|it| it.action).collect();
    let traffic = ["set shoppers rate 80", "set shoppers rate 20"];
    assert_eq!(bar, [&["isolate eu", "restart app", "crash cache"][..], &traffic].concat());
    let menus = [run.menu("db"), run.menu("eu"), run.menu("app-1"), run.link_menu("app", "db")];
    assert!(!format!("{menus:?}").contains('@'));
    let offered: Vec<String> = menus.into_iter().flatten().map(|it| it.action).collect();
    for action in ["isolate db", "restart eu", "crash eu", "cut app--db", "loss app->db 0%"] {
        assert!(offered.iter().any(|it| it == action), "{action}");
    }
    for action in offered.iter().chain(&bar) {
        assert_eq!(at_cursor().act(action).expect(action).text, format!("at 2.001ms {action}"));
    }
    assert!(run.menu("n1").is_empty() && run.link_menu("app", "n1").is_empty());
}

#[test]
fn a_button_edits_the_design() {
    let run = started(&format!(
        "{SHOP}# button: \"No change\" set app workers 32\n\
         # button: \"Primary\" on app view: get db; set app instances 3; remove set db failover\n"
    ));
    assert_eq!(run.button_text(0), None);
    let text = run.button_text(1).expect("a change");
    assert!(text.contains("\non app view: get db\n") && text.contains("\nset app region eu\n"));
    let names = started(&text).names().join(" ");
    assert_eq!(names, "app-1 app-2 app-3 cache db-primary db-replica shoppers");
}
