//! Each mistake in a design gets one error, at the right place.

use super::{SHOP, SYSTEM};
use crate::design::{DEPTH_MAX, INSTANCES_MAX, PARTS_MAX};
use crate::language::parse;
use alloc::format;
use alloc::string::String;

/// Each error as two lines: what it underlines with its message, and its hint.
fn errors_in(text: &str) -> String {
    let mut out = String::new();
    for error in parse(text, &[&SYSTEM]).expect_err(text) {
        let line = text.lines().nth(error.line as usize - 1).unwrap_or_default().chars();
        let marked: String =
            line.skip(error.column as usize - 1).take(error.length as usize).collect();
        out += &format!("  [{marked}] {}\n  {}\n", error.message, error.hint);
    }
    out
}

/// A case in the file is the lines to add to the shop, separated by semicolons, and then the error.
/// A long hint is cut short.
#[test]
fn each_mistake_is_explained() {
    for case in include_str!("errors.txt").split("\n\n") {
        let (lines, expected) = case.split_once('\n').expect(case);
        let found = errors_in(&format!("{SHOP}{}", lines.replace("; ", "\n")));
        assert!(found.starts_with(expected) && found.lines().count() == 2, "{lines}\n{found}");
    }
}

#[test]
fn an_empty_design_is_told_how_to_begin() {
    assert!(errors_in("protocol system").contains("no requests.\n  Begin with three lines"));
}

#[test]
fn the_limits_are_exact() {
    let mut text = String::from("protocol system\npart u users\nrequest u view -> s1\n");
    for k in 1..PARTS_MAX {
        let instances = if k == 1 { INSTANCES_MAX - 1 - 6 * (PARTS_MAX - 2) } else { 6 };
        text += &format!("part s{k} service\nset s{k} instances {instances}\n");
        text.extend((k > 1).then(|| format!("on s{} any: call s{k}\n", k - 1)));
    }
    assert_eq!(super::design(&text).instances().len(), INSTANCES_MAX);
    assert!(errors_in(&format!("{text}part eu region")).contains("[eu] a design can have at most"));
    assert!(errors_in(&format!("{text}at 1s set s2 instances 7")).contains("has 601 instances"));
}

#[test]
fn callbacks_may_nest_up_to_the_limit() {
    let chain = |depth: usize, times: usize| {
        let start = "protocol system\npart u users\npart s service\nrequest u t1 -> s\n";
        let line =
            |k| format!("on s t{k}: {}\n", [&*format!("call s t{}", k + 1); 2][..times].join(", "));
        (1..depth).map(line).fold(String::from(start), |text, line| text + &line)
    };
    assert_eq!(super::design(&chain(DEPTH_MAX, 1)).reached().len(), DEPTH_MAX + 1);
    assert!(
        errors_in(&chain(DEPTH_MAX + 1, 1))
            .contains("[t1] one “t1” request can lead to more than 100 nested")
    );
    assert!(errors_in(&chain(DEPTH_MAX, 2)).contains("more than 10000 calls"));
}
