//! Histories as plain data: the calls and returns of operations, with their times and results.

use alloc::vec::Vec;

/// How an operation ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Return<O> {
    /// The time of the return. Any unit will do, because only the order matters.
    pub time: u64,
    /// The line or index of the return in the source.
    pub source: u64,
    /// The result.
    pub output: O,
}

/// One operation of one process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation<I, O> {
    /// The process that called the operation.
    pub process: u64,
    /// The operation and its arguments.
    pub input: I,
    /// The time of the call. Any unit will do, because only the order matters.
    pub call: u64,
    /// Line or index of the call in the source.
    pub source: u64,
    /// The return, or `None` if the operation never returned. Such an *open* operation may take
    /// effect at any time after its call, or never.
    pub end: Option<Return<O>>,
}

impl<I, O> Operation<I, O> {
    /// The result, if it returned.
    pub fn output(&self) -> Option<&O> {
        self.end.as_ref().map(|end| &end.output)
    }
}

/// Why a return cannot be added to a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HistoryError {
    /// A return of an operation that was never called.
    NeverCalled,
    /// An operation returns for the second time.
    ReturnedBefore,
    /// An operation returns before its call.
    ReturnsBeforeCall,
}

/// Operations with the times of their calls and returns.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct History<I, O> {
    operations: Vec<Operation<I, O>>,
}

impl<I, O> Default for History<I, O> {
    fn default() -> Self {
        History { operations: Vec::new() }
    }
}

impl<I, O> History<I, O> {
    /// An empty history.
    pub fn new() -> Self {
        Self::default()
    }

    /// Records a call and returns the new operation's index. `source` is the line or index by which
    /// reports will refer to it.
    pub fn call(&mut self, process: u64, time: u64, source: u64, input: I) -> usize {
        self.operations.push(Operation { process, input, call: time, source, end: None });
        self.operations.len() - 1
    }

    /// Records the return of an operation.
    ///
    /// # Errors
    /// If there is no such operation, if it has returned already, or if it would return before
    /// its call.
    pub fn returns(
        &mut self,
        operation: usize,
        time: u64,
        source: u64,
        output: O,
    ) -> Result<(), HistoryError> {
        let operation = self.operations.get_mut(operation).ok_or(HistoryError::NeverCalled)?;
        if operation.end.is_some() {
            return Err(HistoryError::ReturnedBefore);
        }
        if time < operation.call {
            return Err(HistoryError::ReturnsBeforeCall);
        }
        operation.end = Some(Return { time, source, output });
        Ok(())
    }

    /// All operations, in the order in which they were added.
    pub fn operations(&self) -> &[Operation<I, O>] {
        &self.operations
    }

    /// The number of operations.
    pub fn len(&self) -> usize {
        self.operations.len()
    }

    /// Whether there are no operations.
    pub fn is_empty(&self) -> bool {
        self.operations.is_empty()
    }
}
