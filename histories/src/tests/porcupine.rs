//! Porcupine's operation records, of a key-value store and of etcd.

use super::{refused, verdict};
use serde_json::{Value, json};

fn record(input: Value, (call, returned): (i64, i64), output: Value) -> String {
    json!({"ClientId": 0, "Input": input, "Call": call, "Output": output, "Return": returned})
        .to_string()
        + "\n"
}

#[test]
fn times_order_the_operations_and_lines_do_not() {
    let put = record(json!({"Op": 1, "Key": "x", "Value": "a"}), (10, 20), json!({"Value": ""}));
    let get = |times, value: &str| {
        record(json!({"Op": 0, "Key": "x", "Value": ""}), times, json!({"Value": value})) + &put
    };
    for (times, value, expected) in [
        ((21, 30), "a", "ok"),
        ((21, 30), "", "violated"),
        ((20, 30), "", "ok"),
        ((0, 10), "a", "ok"),
        ((0, 9), "a", "violated"),
    ] {
        assert_eq!(verdict(&get(times, value)), expected, "{times:?} {value}");
    }
    refused(&get((5, 4), ""), 1, "time runs backwards");
    refused(&record(json!({}), (0, 1), json!({})), 1, "the Input {} is neither");
}

/// Transactions of etcd, one after another.
#[derive(Clone, Default)]
struct Etcd(Vec<(Value, Value)>);

impl Etcd {
    fn then(&self, input: Value, output: Value) -> Etcd {
        Etcd(self.0.iter().cloned().chain([(input, output)]).collect())
    }

    /// A put if the key has this revision, and its response.
    fn put(&self, (value, lease): (&str, i64), expected: i64, response: Value) -> Etcd {
        let put = json!({"Key": "k", "Value": {"Value": value, "Hash": 0}, "LeaseID": lease});
        let txn = json!({
            "Conditions": [{"Key": "k", "ExpectedRevision": expected}],
            "OperationsOnSuccess": [{"Type": "put-operation", "Put": put}],
            "OperationsOnFailure": null,
        });
        self.then(json!({"Type": "txn", "Txn": txn}), response)
    }

    fn lease(&self, kind: &str, field: &str) -> Etcd {
        self.then(json!({"Type": kind, field: {"LeaseID": 7}}), json!({field: {}}))
    }

    /// A list of all keys, which finds `k` with this value and revision or nothing.
    fn list(&self, found: Option<(&str, i64)>, revision: i64) -> Etcd {
        let entry = |(value, at)| json!({"Key": "k", "Value": {"Value": value}, "ModRevision": at});
        let entries: Vec<Value> = found.into_iter().map(entry).collect();
        let range = json!({"Count": entries.len(), "KVs": entries});
        let input = json!({"Type": "range", "Range": {"Start": "a", "End": "z"}});
        self.then(input, json!({"Range": range, "Revision": revision}))
    }

    fn verdict(&self) -> &'static str {
        let line = |(at, (input, output)): (i64, &(Value, Value))| {
            record(input.clone(), (10 * at, 10 * at + 5), output.clone())
        };
        verdict(&(0..).zip(&self.0).map(line).collect::<String>())
    }
}

fn done(revision: i64) -> Value {
    json!({"Txn": {"Failure": false, "Results": [{}]}, "Revision": revision, "Error": ""})
}

#[test]
fn etcd_has_revisions_conditions_and_leases() {
    let first = Etcd::default().put(("a", 0), 0, done(2));
    assert_eq!(first.list(Some(("a", 2)), 2).verdict(), "ok");
    assert_eq!(first.list(None, 1).verdict(), "violated");
    assert_eq!(first.list(Some(("b", 2)), 2).verdict(), "violated");
    assert_eq!(first.list(Some(("a", 2)), 3).verdict(), "violated");

    let failed = json!({"Txn": {"Failure": true, "Results": null}, "Revision": 2});
    assert_eq!(first.put(("b", 0), 1, failed.clone()).verdict(), "ok");
    assert_eq!(first.put(("b", 0), 2, failed).verdict(), "violated");
    assert_eq!(first.put(("b", 0), 1, done(3)).verdict(), "violated");

    let timed_out = first.put(("b", 0), 2, json!({"Error": "context deadline exceeded"}));
    assert_eq!(timed_out.list(Some(("a", 2)), 2).list(Some(("b", 3)), 3).verdict(), "ok");

    let leased = first.lease("leaseGrant", "LeaseGrant").put(("b", 7), 2, done(3));
    let revoked = leased.lease("leaseRevoke", "LeaseRevoke");
    assert_eq!(revoked.list(None, 4).verdict(), "ok");
    assert_eq!(revoked.list(Some(("b", 3)), 3).verdict(), "violated");
}
