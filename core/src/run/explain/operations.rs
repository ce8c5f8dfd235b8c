//! Lists the clients' operations.

use crate::run::Run;
use alloc::string::String;
use alloc::vec::Vec;

/// One client operation.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct OperationView {
    /// The client's name.
    pub client: String,
    /// The request, such as "put x 3".
    pub request: String,
    /// The answer, such as "ok". Empty while there is none.
    pub answer: String,
    /// When the client made the request, in virtual µs.
    pub invoked: u64,
    /// When the client got the answer, in virtual µs.
    pub returned: Option<u64>,
    /// Whether it is open, answered or abandoned.
    pub state: OperationState,
}

/// The state of a client operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub enum OperationState {
    /// The client has no answer yet.
    #[cfg_attr(feature = "serde", serde(rename = "open"))]
    Open,
    /// The client has its answer.
    #[cfg_attr(feature = "serde", serde(rename = "ok"))]
    Answered,
    /// The client has stopped waiting. The operation may or may not have taken effect.
    #[cfg_attr(feature = "serde", serde(rename = "gave up"))]
    GaveUp,
}

#[doc(hidden)]
impl Run {
    /// The client operations up to the cursor, oldest first.
    pub fn operations(&self) -> Vec<OperationView> {
        let view = |operation: &crate::world::Operation| OperationView {
            client: self.names[operation.id.client.index()].clone(),
            request: operation.request.clone(),
            answer: operation.answer.clone(),
            invoked: operation.invoked_us,
            returned: operation.returned_us,
            state: match (operation.returned_us, operation.given_up) {
                (Some(_), _) => OperationState::Answered,
                (None, true) => OperationState::GaveUp,
                (None, false) => OperationState::Open,
            },
        };
        self.world.members.history().iter().map(view).collect()
    }
}
