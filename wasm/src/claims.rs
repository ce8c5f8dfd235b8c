//! What a run or a search has judged, and for how long a question plays a scenario.

use super::{Engine, diagnostics, micros};
use crate::objects::{CheckView, object};
use crate::protocols::DECLARATIONS;
use happens_before::language::parse;
use happens_before::run::{Claim, ClaimKind, ClaimStatus, Claims, Conclusion, VerdictStatus};
use serde::Serialize;
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

/// The claims of one or more runs.
#[derive(Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct ClaimsView {
    conclusion: Conclusion,
    /// The `always` and `never` lines that do not hold.
    violated_lines: Vec<String>,
    /// The names of the claims that no run has judged, for whatever reason.
    not_judged: Vec<String>,
    /// Those that were skipped, in one clause for each reason.
    skipped: Vec<String>,
}

impl ClaimsView {
    pub fn of(claims: &Claims) -> ClaimsView {
        let names = |is_wanted: fn(&&Claim) -> bool| {
            claims.iter().filter(is_wanted).map(|claim| claim.name.clone()).collect()
        };
        ClaimsView {
            conclusion: claims.conclusion(),
            violated_lines: names(|it| {
                it.kind == ClaimKind::Invariant && it.status == ClaimStatus::Violated
            }),
            not_judged: names(|it| !it.status.is_judged()),
            skipped: claims.clauses(ClaimStatus::Skipped),
        }
    }
}

#[wasm_bindgen]
impl Engine {
    /// How long the run is, in virtual µs, whether or not it has an `end` line.
    #[must_use]
    pub fn length(&self) -> f64 {
        self.run.length_us() as f64
    }

    /// Whether the run has passed. It is unknown until the run has ended, unless something is violated.
    #[must_use]
    pub fn conclusion(&self) -> JsValue {
        object(&self.run.claims().conclusion())
    }

    /// The length of the run that answers a question, while the user looks at this time.
    #[must_use]
    pub fn length_covering(&self, shown: f64) -> f64 {
        self.run.parsed().length_covering_us(micros(shown)) as f64
    }

    /// A scenario with an `end` line at this time, unless it has one.
    ///
    /// # Errors
    /// The scenario's errors, as a list of diagnostics.
    pub fn with_end(text: &str, end: f64) -> Result<String, JsValue> {
        let scenario = parse(text, DECLARATIONS).map_err(|wrong| diagnostics(&wrong))?;
        Ok(if scenario.end_us().is_some() {
            text.into()
        } else {
            scenario.with_end(micros(end)).to_string()
        })
    }

    /// What the page shows for the lines that `checks` calls not due. At the end of a run they are
    /// unknown, and in a run without an end, a line about the whole run has its verdict so far.
    #[must_use]
    pub fn open_lines(&self) -> JsValue {
        let views: Vec<CheckView> = if self.run.ended() {
            let open =
                self.run.verdicts().into_iter().filter(|it| it.status() == VerdictStatus::NotDue);
            open.map(CheckView::undecided).collect()
        } else {
            self.run.verdicts_so_far().into_iter().map(CheckView::so_far).collect()
        };
        object(&views)
    }

    /// What this run could not apply of the `original`, once it has ended.
    ///
    /// # Errors
    /// The mistakes in the original.
    pub fn not_applied(&self, original: &str) -> Result<JsValue, JsValue> {
        let original = parse(original, DECLARATIONS).map_err(|wrong| diagnostics(&wrong))?;
        Ok(object(&self.run.not_applied(&original)))
    }

    /// What a comparison of protocols judges in this run of the `original`, once it has ended.
    ///
    /// # Errors
    /// The mistakes in the original.
    pub fn claims_in_comparison(&self, original: &str) -> Result<JsValue, JsValue> {
        let original = parse(original, DECLARATIONS).map_err(|wrong| diagnostics(&wrong))?;
        Ok(object(&ClaimsView::of(&self.run.claims_in_comparison(&original))))
    }
}
