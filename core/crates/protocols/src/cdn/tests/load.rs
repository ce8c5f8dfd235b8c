//! Hit ratios and ages under Poisson load, against the formulas.

use super::*;
use crate::language::span_us;
use crate::testing::assert_within_percent;

fn regions(edges: u64, bug: &str, settings: &str) -> Run {
    let clients: String = (1..=edges).map(|it| format!("client c{it}\n")).collect();
    play(&format!(
        "protocol cdn {bug}\nnodes {edges}\nlatency 1us\nset resolvers 0\n{clients}{settings}"
    ))
}

#[test]
fn one_cache_hits_as_the_formula_says() {
    for (rate, keys, max_age_s) in [(1, 1, 10), (4, 1, 1), (2, 4, 2)] {
        let settings =
            format!("set rate {rate}\nset keys {keys}\nset max-age {max_age_s}s\nend 3600s");
        let hits = count(&regions(1, "", &settings), "n1", "hits-per-1000") as f64;
        let per_lifetime = f64::from(rate * max_age_s) / f64::from(keys);
        assert_within_percent(&settings, hits, 1e3 * per_lifetime / (1.0 + per_lifetime), 3.0);
    }
}

#[test]
fn a_shield_makes_ten_edges_look_like_one() {
    for (shields, expected) in [(0, 0.909), (1, 0.099)] {
        let run = regions(10, "", &format!("set shields {shields}\nset rate 1\nend 1500s"));
        let rate = count(&run, "o1", "requests") as f64 / 1_500.0;
        assert_within_percent("requests per second at the origin", rate, expected, 1.0);
    }
}

#[test]
fn content_gets_almost_twice_as_old_if_the_age_restarts() {
    for (bug, expected_s) in [("", 9.9..10.0), ("with bug age-restarts", 19.0..20.0)] {
        let run = regions(10, bug, "set shields 1\nset rate 1\nend 600s");
        let oldest_s = |client| {
            let text = field(&run, &format!("c{client}"), "oldest");
            span_us(&text).expect("it is a duration") as f64 / 1e6
        };
        let oldest_s = (1..=10).map(oldest_s).fold(0.0, f64::max);
        assert!(expected_s.start <= oldest_s && oldest_s <= expected_s.end, "{bug}: {oldest_s}");
    }
}
