//! Porcupine's operation records, of a key-value store and of etcd.

use super::{judged, refused, verdict};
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

/// Builds a sequential history of etcd requests and responses.
#[derive(Clone, Default)]
struct Etcd(Vec<(Value, Value)>);

impl Etcd {
    fn then(&self, input: Value, output: Value) -> Etcd {
        Etcd(self.0.iter().cloned().chain([(input, output)]).collect())
    }

    /// Adds a put that is conditional on the key's revision being `expected`.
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

    /// Adds a range read over all keys, which finds either nothing or `k` with this value and
    /// revision.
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

#[test]
fn a_paginated_list_shows_which_timed_out_puts_took_effect() {
    let key = |number: i64| format!("k{number:02}");
    let put = |number: i64| {
        let put = json!({"Key": key(number), "Value": {"Value": number.to_string()}});
        let txn = json!({"OperationsOnSuccess": [{"Type": "put-operation", "Put": put}]});
        record(json!({"Type": "txn", "Txn": txn}), (number, 900), json!({"Error": "timed out"}))
    };
    // The first 40 of 60 puts took effect, in reverse order.
    let page = |numbers: std::ops::Range<i64>, at: i64, count: i64| {
        let entry = |it| json!({"Key": key(it), "Value": {"Value": format!("{it}")}, "ModRevision": 41 - it});
        let range = json!({"Start": key(numbers.start), "End": "z", "Limit": 10, "Revision": at});
        let found = json!({"KVs": numbers.map(entry).collect::<Vec<_>>(), "Count": count});
        let output = json!({"Range": found, "Revision": 41});
        record(json!({"Type": "range", "Range": range}), (100, 110), output)
    };
    let start =
        (0..60).map(put).collect::<String>() + &page(10..20, 41, 30) + &page(20..30, 41, 20);
    let start = start + &page(30..40, 41, 10);
    assert_eq!(verdict(&(start.clone() + &page(0..10, 0, 40))), "ok");
    let report = judged(&(start + &page(0..10, 0, 39))).unwrap();
    assert_eq!((report.verdict, report.first_unexplained), ("violated", Some(64)));
}

#[test]
fn one_clients_share_of_an_etcd_report_is_unknown() {
    let get = |client: u8, revision: i64| {
        let input = json!({"Type": "range", "Range": {"Start": "a"}});
        record(input, (0, 5), json!({"Range": {"Count": 0}, "Revision": revision}))
            .replace("\"ClientId\":0", &format!("\"ClientId\":{client}"))
    };
    assert_eq!(verdict(&get(3, 1)), "ok");
    let report = judged(&get(3, 6)).unwrap();
    assert!(report.verdict == "unknown" && report.reason.contains("whole folder"));
    assert_eq!(verdict(&(get(3, 6) + &get(4, 6))), "violated");
}

/// Operations of MIT 6.5840's labs, one after another: `Op`, `Value`, `Version` and `Err`.
fn versioned(operations: &[(u8, &str, i64, &str)]) -> String {
    let line = |(at, &(op, value, version, error)): (i64, &(u8, &str, i64, &str))| {
        let [asked, got] =
            if op == 0 { [("", 0), (value, version)] } else { [(value, version), ("", 0)] };
        let input = json!({"Op": op, "Key": "k", "Value": asked.0, "Version": asked.1});
        record(
            input,
            (10 * at, 10 * at + 5),
            json!({"Value": got.0, "Version": got.1, "Err": error}),
        )
    };
    (0..).zip(operations).map(line).collect()
}

#[test]
fn a_put_takes_effect_only_at_its_version() {
    let first = (1, "a", 0, "OK");
    let (old, new) = ((0, "a", 1, "OK"), (0, "b", 2, "OK"));
    for (operations, expected) in [
        (&[(0, "", 0, "ErrNoKey"), (1, "a", 3, "ErrNoKey"), first, old][..], "ok"),
        (&[first, (1, "b", 0, "ErrVersion"), old], "ok"),
        (&[first, (1, "b", 1, "OK"), new], "ok"),
        (&[first, (1, "b", 1, "ErrMaybe"), new], "ok"),
        (&[first, (1, "b", 0, "ErrMaybe"), old], "ok"),
        (&[first, (1, "b", 1, "ErrWrongLeader"), old, new], "ok"),
        (&[first, (1, "b", 1, "ErrMaybe"), old, new], "violated"),
        (&[first, (1, "b", 0, "OK")], "violated"),
        (&[first, (1, "b", 1, "ErrVersion")], "violated"),
        (&[first, (1, "b", 2, "ErrNoKey")], "violated"),
        (&[first, (0, "", 0, "ErrNoKey")], "violated"),
        (&[first, (0, "a", 2, "OK")], "violated"),
    ] {
        assert_eq!(verdict(&versioned(operations)), expected, "{operations:?}");
    }
    refused(&versioned(&[first, (1, "b", 1, "ErrOdd")]), 2, "ErrOdd");
    refused(&versioned(&[(2, "a", 0, "OK")]), 1, "only 0 (get) and 1 (put)");
}
