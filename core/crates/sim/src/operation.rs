//! A client's operation.

use crate::process::RequestId;
use alloc::string::String;

/// A client's operation in the history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation {
    /// Its client and number.
    pub id: RequestId,
    /// When it was invoked.
    pub invoked_us: u64,
    /// When it was answered. It stays `None` if the client gives up.
    pub returned_us: Option<u64>,
    /// The client has stopped waiting.
    pub given_up: bool,
    /// The request as text: "put x 3".
    pub request: String,
    /// The answer as text.
    pub answer: String,
}
