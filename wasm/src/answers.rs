//! Answers about a design. The page holds an inquiry, and its workers play the trials. Jobs and
//! observations pass between them as JSON, which the page does not read.

use crate::design::{HAS_DESIGNS, if_built};
use crate::load::Drawing;
use crate::{diagnostics, micros};
use happens_before::design::DataError;
use happens_before::design::answers::{self, Source};
use happens_before::picture::history;
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

const NO_DESIGNS: &str = "This engine was built without the protocol system.";

/// A question about a design, and the results so far.
#[wasm_bindgen]
pub struct Inquiry(answers::Inquiry);

#[wasm_bindgen]
impl Inquiry {
    /// Asks `why`, `remedies`, `failures` or `capacity` of one design, or `compare` of two with their names.
    /// A design without an `end` is played at least until `shown`, in virtual µs.
    ///
    /// # Errors
    /// What is wrong with a design, as a list of diagnostics.
    #[wasm_bindgen(constructor)]
    pub fn new(
        question: &str,
        designs: Vec<String>,
        names: Vec<String>,
        shown: f64,
    ) -> Result<Inquiry, JsValue> {
        if !HAS_DESIGNS {
            return Err(NO_DESIGNS.into());
        }
        let sources: Result<Vec<Source>, _> =
            designs.iter().map(|text| Source::covering(text, micros(shown))).collect();
        let sources = sources.map_err(|errors| diagnostics(&errors))?;
        Ok(Inquiry(match (question, &sources[..], &names[..]) {
            ("why", [source], _) => answers::Inquiry::why(source, None),
            ("remedies", [source], _) => answers::Inquiry::remedies(source, None),
            ("failures", [source], _) => answers::Inquiry::failures(source, None),
            ("capacity", [source], _) => answers::Inquiry::capacity(source),
            ("compare", [first, second], [name, other]) => {
                answers::Inquiry::compare([first, second], [name, other])
            }
            _ => return Err("There is no such question about these designs.".into()),
        }))
    }

    /// The runs to play, with the most urgent first.
    #[must_use]
    pub fn wanted(&self) -> JsValue {
        if_built(|| self.0.wanted())
    }

    /// What a trial of this run needs.
    #[must_use]
    pub fn job(&self, run: u32) -> JsValue {
        if_built(|| serde_json::to_string(&self.0.job(run)?).ok())
    }

    /// A run's name, its scenario, and the time from which it is worth watching.
    #[must_use]
    pub fn scenario(&self, run: u32) -> JsValue {
        if_built(|| self.0.job(run).map(|job| (job.name, job.scenario, job.watch_from_us)))
    }

    /// Takes what a trial has observed.
    ///
    /// # Errors
    /// If that is not an observation.
    pub fn record(&mut self, run: u32, observation: &str) -> Result<(), String> {
        if HAS_DESIGNS {
            self.0.record(run, serde_json::from_str(observation).map_err(|it| it.to_string())?);
        }
        Ok(())
    }

    /// The name of the current stage, the share of all work that is done, and the number of runs that
    /// have counted. `urgent_share` is how much of the most urgent run has been played.
    #[must_use]
    pub fn progress(&self, urgent_share: f64) -> JsValue {
        if_built(|| {
            let stage = self.0.stage();
            (stage.name(), stage.share_done(urgent_share), self.0.progress().0)
        })
    }

    /// The answer, as far as it is known.
    #[must_use]
    pub fn report(&self) -> JsValue {
        if_built(|| self.0.report())
    }

    /// The history of each of the report's data errors, drawn at this width.
    #[must_use]
    pub fn histories(&self, width: f64) -> JsValue {
        let draw = |error: &DataError| Drawing::from(history(&error.history, width));
        if_built(|| Vec::from_iter(self.0.report().data_errors.iter().map(draw)))
    }
}

/// One run of an inquiry.
#[wasm_bindgen]
pub struct Trial(answers::Trial);

#[wasm_bindgen]
impl Trial {
    /// Starts a job.
    ///
    /// # Errors
    /// If that is not a job.
    #[wasm_bindgen(constructor)]
    pub fn new(job: &str) -> Result<Trial, String> {
        if !HAS_DESIGNS {
            return Err(NO_DESIGNS.into());
        }
        Ok(Trial(answers::Trial::new(serde_json::from_str(job).map_err(|it| it.to_string())?)))
    }

    /// Plays about this many steps. Returns the share played, or nothing once the run is over.
    pub fn play(&mut self, steps: u32) -> Option<f64> {
        (HAS_DESIGNS && !self.0.play(steps.into())).then(|| self.0.share_played())
    }

    /// The result so far.
    #[must_use]
    pub fn observe(&self) -> JsValue {
        if_built(|| serde_json::to_string(&self.0.observe()).ok())
    }
}
