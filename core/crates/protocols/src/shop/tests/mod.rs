//! The outside values of tracing and metrics, and what the page is given to draw.

mod picture;

use super::declare::Rule;
use super::traceparent::TraceContext;
use crate::kit::*;
use crate::testing::{field, play, random_runs_find};
use alloc::format;

const HEADER: &str = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";

#[test]
fn the_w3c_example_is_read_and_written() {
    let context = TraceContext {
        trace_id: 0x4bf9_2f35_77b3_4da6_a3ce_929d_0e0e_4736,
        parent_id: 0x00f0_67aa_0ba9_02b7,
        is_sampled: true,
    };
    assert_eq!(TraceContext::parse(HEADER), Some(context));
    assert_eq!(context.to_string(), HEADER);
    let is_sampled =
        |flags| TraceContext::parse(&HEADER.replace("-01", flags)).map(|it| it.is_sampled);
    assert_eq!(["-00", "-09", "-08"].map(is_sampled), [false, true, false].map(Some));
    assert_eq!(TraceContext::parse(&format!("01{}-later", &HEADER[2..])), Some(context));
}

#[test]
fn invalid_headers_are_ignored() {
    let invalid = [
        HEADER.replace("4bf92f3577b34da6a3ce929d0e0e4736", &"0".repeat(32)),
        HEADER.replace("00f067aa0ba902b7", &"0".repeat(16)),
        HEADER.replacen("00", "ff", 1),
        HEADER.replace("4b", "+b"),
        HEADER.to_uppercase(),
        format!("{HEADER}-more"),
        HEADER[..54].into(),
        String::new(),
    ];
    invalid.iter().for_each(|header| assert_eq!(TraceContext::parse(header), None, "{header}"));
}

#[test]
fn requests_of_220_ms_have_an_interpolated_p95_of_295_ms() {
    let run = play(
        "protocol shop\nnodes 2\nlatency 1ms\nset rate 10\nset checkout-percent 100\n\
         set service-times constant\nset payment-time 213ms\nclient c1\nend 2s",
    );
    assert_eq!(field(&run, "t1", "p95"), "295ms");
}

/// The traces of three pages, whose every step takes a fixed time.
fn traces(lines: &str) -> Vec<RequestTrace> {
    let run = play(&format!(
        "{lines}\nnodes 1\nlatency 10ms\nset rate 1\nset arrivals even\nset checkout-percent 0\n\
         set service-times constant\nset sample-percent 100\nclient c1\nend 3900ms"
    ));
    run.traces()
}

fn rows(waterfall: &Waterfall) -> Vec<String> {
    let spans = waterfall.spans.iter();
    spans
        .map(|it| format!("{} {} {}..{}", it.depth, it.label, it.from_us / 1_000, it.to_us / 1_000))
        .collect()
}

#[test]
fn skew_correction_restores_the_truth_if_both_directions_take_equally_long() {
    let skewed = "at 1ms step n1 by 300ms\nat 1ms step d1 by -200ms";
    let corrected = traces(&format!("protocol shop\n{skewed}"));
    let names: Vec<&str> = corrected.iter().map(|trace| &*trace.name).collect();
    assert_eq!(names, ["page 3", "page 2", "page 1"]);
    let truth = [
        "0 c1 page 0..115",
        "1 c1 calls n1 0..115",
        "2 n1 page 10..105",
        "3 n1 calls d1 15..65",
        "4 d1 query 25..55",
        "3 n1 calls r1 65..105",
        "4 r1 recommend 75..95",
    ];
    assert_eq!(rows(&corrected[0].actual), truth);
    assert_eq!(rows(&corrected[0].collected), truth);

    let raw = traces(&format!("protocol shop with bug no-skew-correction\n{skewed}"));
    assert_eq!(rows(&raw[0].actual), truth);
    assert_eq!(rows(&raw[0].collected)[4], "4 d1 query -175..-145");
}

#[test]
fn spans_are_lost_with_the_link_to_the_collector_and_never_doubled() {
    let trace = &traces("protocol shop\nduplicate d1->t1 100%\nat 1ms cut n1->t1")[0];
    assert_eq!((trace.collected.spans.len(), trace.actual.spans.len()), (4, 7));
}

#[test]
fn only_the_latest_30_traces_are_listed() {
    let run = play("protocol shop\nlatency 1ms\nset sample-percent 100\nclient c1\nend 2s");
    assert_eq!(run.traces().len(), 30);
}

#[test]
#[ignore = "long: many random runs for each bug"]
fn random_runs_find_every_bug() {
    random_runs_find("shop", Rule::TABLE, 0..400);
}
