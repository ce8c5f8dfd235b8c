//! Tests of the data that the page gets for consistent, inconsistent and undecided histories.

use super::*;
use crate::inquiry::Progress;
use crate::report::Options;

/// A history on two keys, with a stale read of the second.
const STALE: &str = r#"
{:process 0, :type :invoke, :f :put, :key "a", :value "1"}
{:process 0, :type :ok, :f :put, :key "a", :value "1"}
{:process 1, :type :invoke, :f :put, :key "b", :value "1"}
{:process 1, :type :ok, :f :put, :key "b", :value "1"}
{:process 2, :type :invoke, :f :put, :key "b", :value "2"}
{:process 1, :type :invoke, :f :get, :key "b", :value nil}
{:process 1, :type :ok, :f :get, :key "b", :value "2"}
{:process 0, :type :invoke, :f :get, :key "b", :value nil}
{:process 0, :type :ok, :f :get, :key "b", :value "1"}
"#;

fn decided(text: &str, options: &Options) -> Inquiry {
    let mut inquiry = Inquiry::new(text.trim_start(), options).unwrap();
    while inquiry.advance(3) {}
    inquiry
}

#[test]
fn a_violation_says_where_every_order_ends_and_why() {
    let mut inquiry = decided(STALE, &Options::default());
    let picture = inquiry.picture();
    let verdicts: Vec<_> =
        picture.keys.iter().map(|key| (key.name.as_str(), key.verdict)).collect();
    assert_eq!(verdicts, [("a", "holds"), ("b", "violated")]);
    assert_eq!((picture.unit, picture.processes.len()), ("line", 3));
    let bad = picture.bad.unwrap();
    assert_eq!((bad.key, bad.operation, bad.agreed), (1, 4, 3));
    let [order] = bad.orders.as_slice() else { panic!("one order: {:?}", bad.orders) };
    assert_eq!(
        (order.operations.as_slice(), order.before.as_str()),
        ([1, 2, 3].as_slice(), "\"\"")
    );
    let states: Vec<&str> = order.last.iter().map(|step| step.state.as_str()).collect();
    assert_eq!(states, ["\"1\"", "\"2\"", "\"2\""]);
    let reason = "get(b) returned \"1\", but this order ends with \"2\"".to_string();
    assert_eq!(order.refused, [Refusal { operation: 4, reason }]);
    let columns = inquiry.columns();
    assert_eq!(columns.process, [0, 1, 2, 1, 0]);
    assert_eq!(columns.key, [0, 1, 1, 1, 1]);
    assert_eq!((columns.call, columns.end), (vec![0, 2, 4, 5, 7], vec![1, 3, u32::MAX, 6, 8]));
    assert_eq!(columns.fate, [0, 0, 1, 0, 0]);
    assert_eq!((columns.call_at[4], columns.end_at[4], columns.end_at[2]), (8, 9, 5));
    assert!(columns.labels.ends_with("get(b) → \"1\""), "{}", columns.labels);
    assert_eq!(columns.label_ends.last(), Some(&(columns.labels.len() as u32)));
}

#[test]
fn clients_go_by_the_names_that_the_file_gives_them() {
    let named =
        STALE.replace(":process 0", ":process \"ann\"").replace(":process 1", ":process :bob");
    let mut inquiry = decided(&named, &Options::default());
    assert_eq!(inquiry.picture().processes, ["ann", "bob", "2"]);
    let twice = named.replacen(":ok", ":invoke", 1);
    let wrong = Inquiry::new(&twice, &Options::default()).err().unwrap();
    assert!(wrong.to_string().contains("process ann invokes an operation while"), "{wrong}");
}

#[test]
fn look_shows_an_operation_in_the_longest_order_that_includes_it() {
    let mut inquiry = decided(STALE, &Options::default());
    inquiry.picture();
    let look = inquiry.look(3).unwrap();
    assert_eq!((look.place, look.order.as_slice()), (Some(3), [1, 2, 3].as_slice()));
    assert_eq!((look.before.as_deref(), look.after.as_deref()), (Some("\"2\""), Some("\"2\"")));
    // No order includes the refused operation.
    assert_eq!(inquiry.look(4).map(|look| (look.place, look.order)), Some((None, Vec::new())));
    // A linearizable key has an order too.
    assert_eq!(inquiry.look(0).unwrap().place, Some(1));
    assert_eq!(inquiry.order(0), [0]);
    assert!(inquiry.look(99).is_none());
}

#[test]
fn a_linearization_includes_every_operation_that_did_not_fail() {
    let text = "[0 :invoke :write 1]\n[1 :invoke :read nil]\n[1 :ok :read nil]\n[0 :ok :write 1]\n\
                [2 :invoke :cas [9 8]]\n[2 :fail :cas [9 8]]\n[1 :invoke :read nil]\n[1 :ok :read 1]";
    let mut inquiry = decided(text, &Options::default());
    assert_eq!(inquiry.picture().bad, None);
    assert_eq!(inquiry.order(0), [1, 0, 3]);
    // A failed operation has a row, but is not checked.
    let columns = inquiry.columns();
    assert_eq!(columns.fate, [0, 0, 2, 0]);
    assert!(columns.labels.contains("cas [9 8], failed"), "{}", columns.labels);
    assert_eq!(inquiry.look(2), None);
}

/// A value is written twice, so only a search can decide this history.
const TWICE: &str = "[0 :invoke :write 1]\n[1 :invoke :write 1]\n[2 :invoke :write 2]\n\
    [0 :ok :write 1]\n[1 :ok :write 1]\n[2 :ok :write 2]\n[3 :invoke :read nil]\n[3 :ok :read 1]\n\
    [3 :invoke :read nil]\n[3 :ok :read 2]";

#[test]
fn a_spent_budget_is_unknown_until_it_is_raised() {
    let options = Options { steps: 2, ..Options::default() };
    let mut inquiry = decided(TWICE, &options);
    let picture = inquiry.picture();
    assert_eq!((picture.report.verdict, picture.bad), ("unknown", None));
    let Progress { steps_max, decided, parts, done, .. } = inquiry.progress();
    assert_eq!((steps_max, decided, parts, done), (2, 0, 1, true));
    inquiry.raise(1_000, options.bytes);
    assert!(!inquiry.progress().done);
    while inquiry.advance(1) {}
    let bad = inquiry.picture().bad.unwrap();
    assert_eq!(bad.operation, 4);
    assert!(bad.orders.iter().all(|order| order.operations.len() == 4));
}

#[test]
fn a_fault_lasts_until_it_is_undone() {
    let text = "[:nemesis :info :start nil]\n[0 :invoke :write 1]\n\
                [:nemesis :info :start [:isolated n1]]\n[0 :ok :write 1]\n[1 :invoke :read nil]\n\
                [:nemesis :info :stop nil]\n[:nemesis :info :stop nil]\n[1 :ok :read 1]\n\
                [:nemesis :info :bump nil]\n[:nemesis :info :bump nil]\n[:nemesis :info :kill n2]";
    let picture = decided(text, &Options::default()).picture();
    let bands: Vec<_> =
        picture.faults.iter().map(|band| (band.name.as_str(), band.from, band.to)).collect();
    assert_eq!(
        bands,
        [("start [isolated n1]", 0, Some(3)), ("bump", 4, Some(4)), ("kill n2", 4, None)]
    );
}

#[test]
fn a_fault_keeps_its_own_timestamps() {
    let text = "{:process 0, :type :invoke, :f :read, :time 100}\n\
                {:process :nemesis, :type :info, :f :kill, :time 250}\n\
                {:process :nemesis, :type :info, :f :restart, :time 300}\n\
                {:process 0, :type :ok, :f :read, :value nil, :time 900}";
    let picture = decided(text, &Options::default()).picture();
    let bands: Vec<_> = picture.faults.iter().map(|it| (it.from_ns, it.to_ns)).collect();
    assert_eq!(bands, [(Some(250), Some(300))]);
}

#[test]
fn faults_of_several_nodes_end_one_by_one_or_all_at_once() {
    let fault = |function: &str, whom: &str| {
        format!("{{:process :nemesis, :type :info, :f :{function}, :value {whom}}}\n")
    };
    let write = |value: u8| format!("[{value} :invoke :write 1]\n");
    let text = fault("crash", "[n1]")
        + &write(0)
        + &fault("crash", "[n2]")
        + &write(1)
        + &fault("restart", "[n1]")
        + &write(2)
        + &fault("restart", "nil")
        + &fault("heal", "nil");
    let picture = decided(&text, &Options::default()).picture();
    let bands: Vec<_> = picture.faults.iter().map(|band| (band.from, band.to)).collect();
    assert_eq!(bands, [(0, Some(2)), (1, Some(3))]);
}

#[test]
fn a_check_without_an_order_still_shows_operations_and_reasons() {
    let text = "[0 :invoke :txn [[:append x 1] [:r y nil]]]\n[1 :invoke :txn [[:append y 1] [:r x nil]]]\n\
                [0 :ok :txn [[:append x 1] [:r y []]]]\n[1 :ok :txn [[:append y 1] [:r x []]]]\n\
                [2 :invoke :txn [[:r x nil] [:r y nil]]]\n[2 :ok :txn [[:r x [1]] [:r y [1]]]]";
    let mut inquiry = decided(text, &Options::default());
    let picture = inquiry.picture();
    assert_eq!((picture.report.verdict, picture.bad), ("violated", None));
    assert!(!picture.report.explanation.is_empty());
    let [key] = picture.keys.as_slice() else { panic!("{:?}", picture.keys) };
    assert_eq!((key.verdict, key.operations), ("violated", 3));
    let columns = inquiry.columns();
    assert_eq!(
        (columns.fate.as_slice(), columns.key.as_slice()),
        ([0; 3].as_slice(), [0; 3].as_slice())
    );
    assert_eq!((inquiry.look(0), inquiry.order(0)), (None, Vec::new()));
}
