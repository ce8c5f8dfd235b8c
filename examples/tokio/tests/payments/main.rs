//! axum and hyper run unchanged. A payment has an idempotency key, which the service remembers too late.

mod node;
mod service;

#[test]
fn no_order_is_charged_twice() {
    node::test::<false>().run();
}

#[test]
fn a_key_that_is_remembered_too_late_is_found() {
    let failure = node::test::<true>().try_run().expect_err("a retry finds no key");
    let report = failure.to_string();
    println!("{report}");
    assert_eq!(failure.check, "No order is charged twice");
    assert!(failure.shrunk.lines().filter(|it| it.starts_with("at ")).count() <= 6, "{report}");
    assert!(report.contains("-> n1  POST /pay"), "{report}");
    assert!(
        report.matches("n1  INFO payments::service: charging the card").count() >= 2,
        "{report}"
    );
}
