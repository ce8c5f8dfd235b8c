//! The sequence view of a run or a recording.

use crate::micros;
use crate::objects::object;
use happens_before::picture::sequence::{self, Query};
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

/// A run up to some instant. It stays valid when the run's cursor moves.
#[wasm_bindgen]
pub struct Transcript(sequence::Transcript);

impl From<sequence::Transcript> for Transcript {
    fn from(transcript: sequence::Transcript) -> Transcript {
        Transcript(transcript)
    }
}

#[wasm_bindgen]
impl Transcript {
    /// The ID of its first event, and the ID after its last.
    #[must_use]
    pub fn events(&self) -> Vec<u32> {
        vec![self.0.events().start, self.0.events().end]
    }

    /// What the steps of its violation leave out.
    #[must_use]
    pub fn remark(&self) -> String {
        self.0.causes().remark.clone()
    }

    /// What is stuck, if it has missed a deadline. See `happens_before::diagram::Stall`.
    #[must_use]
    pub fn stall(&self) -> JsValue {
        object(self.0.stall())
    }

    /// Draws the rows at this width. `opened` has the start and the end of each opened range, and
    /// `around` is a time or NaN. See `happens_before::picture::sequence::Query`.
    #[must_use]
    pub fn draw(
        &self,
        width: f64,
        find: String,
        shows_all: bool,
        around: f64,
        opened: &[u32],
    ) -> JsValue {
        let mut query = Query::default();
        (query.find, query.shows_all) = (find, shows_all);
        query.around_us = (!around.is_nan()).then(|| micros(around));
        query.opened = opened.as_chunks().0.iter().map(|&[start, end]| start..end).collect();
        object(&self.0.sequence(&query).draw(width))
    }

    /// Everything about the row that an event belongs to.
    #[must_use]
    pub fn details(&self, event: u32) -> JsValue {
        self.0.details(event).map_or(JsValue::UNDEFINED, |details| object(&details))
    }
}
