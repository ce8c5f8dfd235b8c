//! What a test's code on a node can ask of the harness.

use crate::machine::Thread;
use std::fmt::{Debug, Display};

/// One of these values for a setting of the program, such as a timeout or the size of a batch. The run's
/// seed and the name decide which, so all nodes get the same, also after a restart. The report of a
/// failure lists the values.
///
/// # Panics
/// If there are no values, or if it is not called from a node's code.
#[track_caller]
pub fn setting<T: Clone + Debug>(name: &str, values: &[T]) -> T {
    assert!(!values.is_empty(), "the setting “{name}” has no value to draw");
    let Some(thread) = Thread::current() else {
        panic!("the setting “{name}” is drawn outside a node. Draw it where the node starts")
    };
    let texts = values.iter().map(|it| format!("{it:?}")).collect();
    thread.lock().news.settings.push((name.to_string(), texts));
    let place = thread.lock().settings.place(name, values.len());
    values[place].clone()
}

/// Says in a sentence what the node is doing, for the steps in the report of a failure. Call it in an
/// operation before its first `await`, or else the report says only that there was an operation.
pub fn describe_step(sentence: impl Display) {
    if let Some(thread) = Thread::current().filter(|it| it.lock().is_logging) {
        let sentence = sentence.to_string();
        thread.lock().news.descriptions.push(sentence);
    }
}
