//! What the map says, and its layout for call graphs of many shapes.

use crate::test_seeds::test_seeds;
use happens_before::diagram::Panel;
use happens_before::draw::Purpose;
use happens_before::picture::{Size, Stage};
use happens_before::rng::Rng;
use happens_before::run::Run;
use std::string::String;
use std::vec::Vec;
use std::{format, println};

const SHOP: &str = "protocol system
part shoppers users
part gateway balancer
part app service
part cache cache
part db database
part emails queue
part mailer worker
request shoppers view 90% -> gateway -> app
request shoppers edit 10% -> gateway -> app
on app view: get cache, else get db replica, fill cache
on app edit: put db, delete cache, publish emails
on mailer emails: work
set app instances 3
set db replicas 1
";
const BESIDE_PANEL: Size = Size { width: 980.0, height: 540.0 };
const PHONE: Size = Size { width: 390.0, height: 560.0 };

type Area = [f64; 4];

fn shop(lines: &str, time_ms: u64) -> Run {
    let mut run = Run::new(&format!("{SHOP}{lines}\nend 10s\n")).unwrap();
    run.seek(time_ms * 1_000);
    run
}

fn staged<T>(run: &Run, room: Size, read: impl Fn(&Stage) -> T) -> T {
    read(&Stage::sized(&run.stage(), run.declaration(), Some(&run.diagram()), room))
}

#[track_caller]
fn shows(lines: &str, texts: &[&str]) {
    shows_in(BESIDE_PANEL, lines, texts);
}

#[track_caller]
fn shows_in(room: Size, lines: &str, texts: &[&str]) {
    let (svg, words) = staged(&shop(lines, 3_000), room, |it| (it.poster(), it.describe()));
    for text in texts {
        assert!(svg.contains(&format!("{text}</text>")), "no “{text}” in {words:?}");
    }
}

#[test]
fn the_map_shows_names_load_and_faults() {
    shows("", &["shoppers", "app × 3", "db primary", "db replica", "of 96 busy", "writes/s"]);
    shows("at 1s kill cache\nat 1s crash app-2", &["down since 1 s", "all refused", "1 of 3 down"]);
    shows("at 1s cut app--cache\nat 1s isolate mailer", &["cut", "cut off", " waiting"]);
    shows("set db errors 50%\nset app attempts 3", &["retries/s"]);
    shows("set app->db breaker on\nat 100ms kill db", &["breaker open"]);
    shows("part eu region\nset cache region eu\nat 1s crash eu", &["eu, down"]);
    let stale = "set db lag 1s\nset shoppers read-back 100ms\nexpect users read their own writes";
    let texts = ["1 s lag, async", "Users read their own writes: violated", "How it happened"];
    shows_in(Size { height: 860.0, ..BESIDE_PANEL }, stale, &texts);
}

#[test]
fn the_map_fits_and_stays_still_while_its_numbers_change() {
    let lines = "set db workers 1\nset db time 50ms\nset app attempts 3\nat 1s crash cache";
    let [early, late] = [0, 4_000].map(|time_ms| shop(lines, time_ms));
    for room in [BESIDE_PANEL, PHONE] {
        assert_eq!(staged(&early, room, |it| it.places()), staged(&late, room, |it| it.places()));
        assert_eq!(staged(&late, room, |it| it.picture().ring.width), room.width);
    }
    assert_eq!(staged(&late, BESIDE_PANEL, |it| it.picture().ring), BESIDE_PANEL);
}

#[test]
fn a_promoted_replica_moves_to_the_box_of_the_primary() {
    let run = shop("set db failover on\nat 500ms crash db-primary", 3_000);
    let map = run.diagram().map;
    let primary = map.cards.iter().find(|card| card.title == "db primary").unwrap();
    assert_eq!(run.names()[usize::from(primary.instances[0].0)], "db-replica");
}

#[test]
fn the_plot_of_latency_has_the_goal_and_the_faults() {
    let lines = "expect app p99 < 5ms\nexpect p99 < 300ms\nat 1s slow db by 1ms for 500ms";
    let Panel::Plot(plot) = &shop(lines, 2_000).diagram().panels[1] else { panic!("no plot") };
    assert_eq!(plot.rules, [(300_000, "goal: 300 ms".into())]);
    let bands: Vec<_> = plot.bands.iter().map(|it| (it.from_us, it.to_us)).collect();
    assert_eq!(bands, [(1_000_000, Some(1_500_000))]);
}

#[test]
fn a_damaged_map_is_left_out() {
    let run = shop("", 0);
    let (view, mut diagram) = (run.stage(), run.diagram());
    diagram.map.calls[0].to = 99;
    assert!(!Stage::sized(&view, run.declaration(), Some(&diagram), PHONE).has_part("app"));
}

/// Services in up to three regions. Each has one caller, and with `is_tangled` up to three.
fn random_graph(rng: &mut Rng, count: u64, is_tangled: bool) -> String {
    let mut text = String::from("protocol system\npart web users\nrequest web go -> svc0\n");
    let regions = if is_tangled { rng.between(0, 3) } else { 0 };
    (1..=regions).for_each(|it| text += &format!("part zone{it} region\n"));
    let mut calls = std::vec![Vec::new(); count as usize];
    for part in 0..count {
        text += &format!("part svc{part} service\n");
        if let region @ 1.. = rng.between(0, regions) {
            text += &format!("set svc{part} region zone{region}\n");
        }
        for _ in 0..part.min(if is_tangled { rng.between(1, 3) } else { 1 }) {
            calls[rng.between(0, part - 1) as usize].push(format!("call svc{part}"));
        }
    }
    for (part, steps) in calls.iter().enumerate().filter(|it| !it.1.is_empty()) {
        text += &format!("on svc{part} go: {}\n", steps.join(", "));
    }
    text
}

/// The outline of a box or region, read from its markup.
fn outline(svg: &str) -> Area {
    let after = |text: &str, start: &str| String::from(text.split_once(start).unwrap().1);
    let number = |text: String| text.split(['"', ' ', ')']).next().unwrap().parse::<f64>().unwrap();
    let (shift, rect) = (after(svg, "translate("), after(svg, "hb-card"));
    let [x, y, width, height] =
        ["x", "y", "width", "height"].map(|it| number(after(&rect, &format!(" {it}=\""))));
    let (y, x) = (y + number(after(&shift, " ")), x + number(shift));
    [x, y, x + width, y + height]
}

#[test]
fn boxes_never_overlap_and_regions_hold_exactly_their_parts() {
    let meet = |a: Area, b: Area| a[0] < b[2] && b[0] < a[2] && a[1] < b[3] && b[1] < a[3];
    let holds = |a: Area, b: Area| a[0] <= b[0] && a[1] <= b[1] && a[2] >= b[2] && a[3] >= b[3];
    for seed in test_seeds(20) {
        println!("seed {seed}");
        let mut rng = Rng::new(seed, Purpose::Generate, 0);
        let count = *rng.pick(&[2, 6, 12, 30, 96]);
        let text = random_graph(&mut rng, count, true);
        for room in [BESIDE_PANEL, PHONE] {
            let picture = staged(&Run::new(&text).unwrap(), room, |it| it.picture());
            let parts = picture
                .groups
                .iter()
                .filter_map(|it| Some((it.key.strip_prefix("part:")?, outline(&it.svg))));
            let parts: Vec<(&str, Area)> = parts.collect();
            assert_eq!(parts.len(), text.matches("part ").count());
            for (index, &(name, area)) in parts.iter().enumerate() {
                assert!(holds([0.0, 0.0, picture.ring.width, picture.ring.height], area), "{name}");
                for &(other, below) in &parts[..index] {
                    let is_member = meet(below, area)
                        && holds(below, area)
                        && text.contains(&format!("set {name} region {other}\n"));
                    assert!(is_member || !meet(below, area), "{name} and {other} in\n{text}");
                }
                if let Some((_, rest)) = text.split_once(&format!("set {name} region ")) {
                    assert!(parts.iter().any(|it| rest.starts_with(it.0) && holds(it.1, area)));
                }
            }
        }
    }
}

#[test]
fn the_calls_of_a_tree_do_not_cross() {
    for seed in test_seeds(10) {
        println!("seed {seed}");
        let run =
            Run::new(&random_graph(&mut Rng::new(seed, Purpose::Generate, 0), 20, false)).unwrap();
        let boxes = staged(&run, Size { width: 4_000.0, height: 600.0 }, |it| it.node_boxes());
        let calls = run.diagram().map.calls;
        let ends = calls.iter().map(|call| (boxes[call.from].1, boxes[call.to].1));
        for (a, b) in ends.clone() {
            assert!(a[2] < b[0]);
            assert!(!ends.clone().any(|(c, d)| a[0] == c[0] && a[1] < c[1] && b[1] > d[1]));
        }
    }
}

/// Checks that no boxes overlap, and that each call runs from its caller's border to its callee's.
#[track_caller]
fn assert_attached(text: &str, room: Size) {
    let picture = staged(&Run::new(text).unwrap(), room, |it| it.picture());
    let named = |prefix: &'static str| {
        picture.groups.iter().filter_map(move |it| Some((it.key.strip_prefix(prefix)?, &it.svg)))
    };
    let boxes: Vec<_> = named("part:svc").map(|(name, svg)| (name, outline(svg))).collect();
    for (index, (_, a)) in boxes.iter().enumerate() {
        assert!(a[0] >= 0.0 && a[2] <= picture.ring.width && a[3] <= picture.ring.height, "{text}");
        let meets = |b: Area| a[0] < b[2] && b[0] < a[2] && a[1] < b[3] && b[1] < a[3];
        assert!(!boxes[..index].iter().any(|it| meets(it.1)), "{text}");
    }
    assert_eq!(named("call:svc").count(), text.matches("call ").count(), "{text}");
    for (name, svg) in named("call:svc") {
        let numbers = |start: &str, end: char| -> Vec<f64> {
            let data = svg.split_once(start).unwrap().1.split(end).next().unwrap();
            data.split([' ', 'L', 'C']).map(|it| it.parse().unwrap()).collect()
        };
        let (origin, path) = (numbers("translate(", ')'), numbers(" d=\"M", '"'));
        for (part, at) in name.split("->svc").zip([0, path.len() - 2]) {
            let area = boxes.iter().find(|it| it.0 == part).unwrap().1;
            let (x, y) = (origin[0] + path[at], origin[1] + path[at + 1]);
            let outside = [area[0] - x, area[1] - y, x - area[2], y - area[3]];
            assert!(outside.into_iter().fold(f64::MIN, f64::max).abs() < 1.0, "{name} in\n{text}");
        }
    }
}

#[test]
fn moved_boxes_do_not_overlap_and_keep_their_arrows() {
    for seed in test_seeds(20) {
        let mut rng = Rng::new(seed, Purpose::Generate, 0);
        let count = *rng.pick(&[2, 6, 11, 30]);
        let mut text = random_graph(&mut rng, count, false);
        for part in 0..rng.between(1, count) {
            let [along, across] = [(); 2].map(|()| rng.between(0, 10) * 10);
            text += &format!("# place: svc{part} {along}% {across}%\n");
        }
        assert_attached(&text, BESIDE_PANEL);
        assert_attached(&text, PHONE);
    }
}

#[test]
fn a_callback_has_an_arrow_of_its_own() {
    let text = random_graph(&mut Rng::new(1, Purpose::Generate, 0), 2, false)
        + "on svc1 go: call svc0 done, call svc1 again\n";
    assert_attached(&text, BESIDE_PANEL);
    assert_attached(&text, PHONE);
}

#[test]
fn a_place_is_along_the_flow_and_across_it() {
    let run = shop("# place: mailer 10% 90%", 0);
    let corner = |room| {
        let groups = staged(&run, room, |it| it.picture()).groups;
        outline(&groups.iter().find(|it| it.key == "part:mailer").unwrap().svg)
    };
    let (wide, narrow) = (corner(BESIDE_PANEL), corner(PHONE));
    assert!(wide[2] < 200.0 && wide[1] > 300.0, "{wide:?}");
    assert!(narrow[0] > 250.0 && narrow[3] < 120.0, "{narrow:?}");
}

#[test]
fn display_names_are_text() {
    let names = "# name: app <b> & co.\npart eu region\nset app region eu\n# name: eu EU west";
    shows(names, &["&lt;b&gt; &amp; co. × 3", "app, service", "EU west"]);
}

#[test]
fn a_phone_shows_whole_plots_below_the_map() {
    let run = Run::new(&random_graph(&mut Rng::new(1, Purpose::Generate, 0), 2, false)).unwrap();
    assert_eq!(staged(&run, PHONE, |it| it.picture().ring), PHONE);
}
