//! Known bugs of published libraries. Each test states a general property and uses ordinary chaos.
//! It must fail with the releases in `faulty/Cargo.toml`, and pass with those in `fixed/Cargo.toml`.

mod chitchat;
mod crdts;
mod foca;
mod noraft;
#[path = "../../examples/tokio/tests/runtime/mod.rs"]
mod runtime;
#[path = "../../examples/tokio/tests/chitchat/transport.rs"]
mod transport;
mod yrs;

use happens_before_test::{Cluster, Harness, Node};

/// Runs a test. With the faulty release, its report must contain `symptom`.
#[track_caller]
fn judge<N: Node>(test: Harness<Cluster<N>>, symptom: &str) {
    if env!("CARGO_PKG_NAME") == "fixed-releases" {
        test.run();
    } else {
        let report = test.try_run().expect_err("the faulty release must fail").to_string();
        println!("{report}");
        assert!(report.contains(symptom), "it fails for another reason");
    }
}
