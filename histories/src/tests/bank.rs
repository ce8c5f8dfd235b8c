//! Tests of how a bank's expected total is chosen, and of overdrafts.

use super::{edn, judged};
use crate::{Files, Options, Rules, check_files_with};

const TRANSFER: (u64, &str, &str, &str) = (0, "transfer", "{:from 0 :to 1 :amount 4}", "info");

fn reads(balances: &[&str]) -> String {
    balances.iter().map(|it| edn(&[(1, "read", "nil", it)])).collect()
}

#[test]
fn the_most_common_total_is_the_true_one() {
    for (first, reason) in [
        ("{0 26, 1 30}", "line 4: the balances add up to 56 instead of 60"),
        ("{0 26}", "line 4: the balances add up to 26 instead of 60"),
    ] {
        let text = edn(&[TRANSFER]) + &reads(&[first, "{0 26, 1 34}", "{0 26, 1 34}"]);
        let report = judged(&text).unwrap();
        assert_eq!((report.reason.as_str(), report.shrunk), (reason, vec![4]));
    }
}

#[test]
fn a_read_before_all_transfers_outweighs_later_ones() {
    let text = reads(&["{0 30, 1 30}"]) + &edn(&[TRANSFER]) + &reads(&["{0 26, 1 30}"; 2]);
    assert_eq!(judged(&text).unwrap().shrunk, [6, 8]);
}

#[test]
fn overdrafts_can_be_allowed() {
    let allowing = |text: &str| {
        let mut files = Files::default();
        files.add("history.edn", text.into()).unwrap();
        let rules = Rules { allow_negative_balances: true, ..Rules::default() };
        check_files_with(&files, &Options::default(), rules).unwrap()
    };
    let overdrawn = edn(&[TRANSFER]) + &reads(&["{0 -4, 1 4}"]);
    let report = judged(&overdrawn).unwrap();
    assert_eq!(report.anomalies, ["negative-value"]);
    assert!(report.explanation[0].contains("--allow-negative-balances"));
    assert_eq!(allowing(&overdrawn).verdict, "ok");
    assert_eq!(allowing(&(overdrawn + &reads(&["{0 -4, 1 0}"]))).anomalies, ["wrong-total"]);
    assert_eq!(allowing(&edn(&[(0, "write", "1", "1")])).ignored_options().count(), 1);
}

#[test]
fn a_bank_is_recognised_without_a_transfer() {
    let report = judged(&reads(&["{0 10, 1 10}"])).unwrap();
    assert_eq!((report.model, report.verdict), ("bank", "ok"));
}
