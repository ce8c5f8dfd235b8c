//! Two services and their client run from their own entry points, on tokio's own sockets.
#![cfg(target_os = "linux")]

mod bank;
mod shop;

use happens_before_tokio::{Harness, Services, System, describe_step, shown};
use std::collections::BTreeSet;

fn test(has_random_keys: bool) -> Harness<System> {
    let config = shop::Config { address: "0.0.0.0:80", bank: "http://bank", has_random_keys };
    Services::new("shop")
        .service("shop", async move |host| shop::run(config.clone(), host.stopping()).await)
        .stand_in("bank", async |host| {
            let bank = bank::Bank::default();
            let books = bank.clone();
            host.show(move || books.charges());
            bank.serve("0.0.0.0:80").await
        })
        .client("customer", async |host| {
            let http = reqwest::Client::new();
            host.operations(async |id| {
                describe_step(format!("The customer places order {id}."));
                shop::place_order(&http, "http://shop", id).await;
            })
            .await;
        })
        .harness()
        .always("No order is charged twice", |nodes| {
            let (charges, mut seen) = (shown::<Vec<String>>(&nodes, "bank"), BTreeSet::new());
            match charges.into_iter().flatten().find(|order| !seen.insert(*order)) {
                Some(order) => Err(format!("Order {order} was charged twice.")),
                None => Ok(()),
            }
        })
}

#[test]
fn no_order_is_charged_twice() {
    let is_busy = |charges: &Vec<String>| charges.len() > 10;
    test(false)
        .sometimes("Orders are charged", move |nodes| shown(&nodes, "bank").is_some_and(is_busy))
        .run();
}

#[test]
fn a_key_for_each_request_is_found() {
    let failure = test(true).try_run().expect_err("a retry has another key");
    let report = failure.to_string();
    println!("{report}");
    assert_eq!(failure.check, "No order is charged twice");
    assert!(failure.shrunk.lines().filter(|it| it.starts_with("at ")).count() <= 4, "{report}");
    assert!(report.contains("The customer places order"), "{report}");
    assert_eq!(report.matches("customer -> shop  PUT /orders/").count(), 2, "{report}");
    assert_eq!(report.matches("POST /charge idempotency_key=").count(), 2, "{report}");
}
