//! Searches for failing seeds and shrinks their runs, a few runs per call, so that a worker or the
//! page can do other work in between. The logic is in the library.

use super::{diagnostics, micros};
use crate::claims::ClaimsView;
use crate::objects::object;
use crate::protocols::{DECLARATIONS, KNOWN};
#[cfg(not(feature = "nodes"))]
use happens_before::explore::Shrink;
use happens_before::explore::claims_with_seed;
use happens_before::language::{Scenario, parse, set_seed};
use happens_before::run::{Claims, Conclusion};
#[cfg(feature = "nodes")]
use happens_before_maelstrom::Shrinker as Shrink;
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

/// A scenario being explored.
#[wasm_bindgen]
pub struct Explorer {
    text: String,
    scenario: Scenario,
    shrink: Option<Shrink>,
    /// Of the seeds that have been played without a violation.
    claims: Claims,
    unknown_seeds: u32,
}

#[wasm_bindgen]
impl Explorer {
    /// Parses a scenario, without playing it.
    ///
    /// # Errors
    /// The scenario's errors, as a list of diagnostics.
    #[wasm_bindgen(constructor)]
    pub fn new(text: &str) -> Result<Explorer, JsValue> {
        let scenario = parse(text, DECLARATIONS).map_err(|wrong| diagnostics(&wrong))?;
        Ok(Explorer {
            text: text.to_string(),
            scenario,
            shrink: None,
            claims: Claims::default(),
            unknown_seeds: 0,
        })
    }

    /// Plays `count` seeds starting at `from`. Returns the first that violates a check, or NaN.
    #[must_use]
    pub fn search(&mut self, from: f64, count: u32) -> f64 {
        let from = micros(from);
        let protocol = KNOWN.iter().find(|it| it.declaration.name == self.scenario.protocol());
        let Some(protocol) = protocol else { return f64::NAN };
        for seed in from..from.saturating_add(u64::from(count)) {
            let claims = claims_with_seed(&self.scenario, protocol, seed);
            match claims.conclusion() {
                Conclusion::Violated => return seed as f64,
                conclusion => self.unknown_seeds += u32::from(conclusion != Conclusion::Holds),
            }
            self.claims.merge(claims);
        }
        f64::NAN
    }

    /// What the seeds without a violation have judged.
    #[must_use]
    pub fn claims(&self) -> JsValue {
        object(&ClaimsView::of(&self.claims))
    }

    /// How many of those seeds reached a limit or left a check undecided.
    #[must_use]
    pub fn unknown_seeds(&self) -> u32 {
        self.unknown_seeds
    }

    /// Begins to shrink the run of a seed; false if it violates nothing.
    #[must_use]
    pub fn begin(&mut self, seed: f64) -> bool {
        let text = set_seed(&self.text, &self.scenario, micros(seed));
        self.shrink = Shrink::new(&text, None).ok();
        self.shrink.is_some()
    }

    /// Tries at most `most` smaller scenarios, and returns the progress of the shrinking.
    #[must_use]
    pub fn shrink(&mut self, most: u32) -> JsValue {
        let Some(shrink) = &mut self.shrink else { return JsValue::UNDEFINED };
        for _ in 0..most {
            if !shrink.step() {
                break;
            }
        }
        object(&shrink.progress())
    }

    /// The smallest failing scenario so far.
    #[must_use]
    pub fn text(&self) -> String {
        self.shrink.as_ref().map_or_else(|| self.text.clone(), Shrink::text)
    }

    /// The name of the violated check.
    #[must_use]
    pub fn check(&self) -> String {
        self.shrink.as_ref().map_or_default(|shrink| shrink.check().to_string())
    }
}
