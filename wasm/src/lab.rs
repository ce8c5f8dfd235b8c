//! Tests a program against a stage of the Raft lab, one run at a time.

use crate::objects::object;
use crate::protocols::run;
use happens_before::language::set_program;
use happens_before_maelstrom::Shrinker;
use happens_before_maelstrom::lab::{STAGES, Stage, Verdict, judge};
use wasm_bindgen::prelude::{JsError, JsValue, wasm_bindgen};

/// A run that does not pass.
#[derive(serde::Serialize)]
struct Failure {
    seed: u32,
    scenario: String,
    reason: String,
}

/// A stage and a program.
#[wasm_bindgen]
pub struct LabTest {
    stage: &'static Stage,
    program: String,
    shrinker: Option<Shrinker>,
}

#[wasm_bindgen]
impl LabTest {
    /// Plays nothing yet.
    ///
    /// # Errors
    /// There is no such stage.
    #[wasm_bindgen(constructor)]
    pub fn new(stage: &str, program: String) -> Result<LabTest, JsError> {
        let stage = Stage::named(stage).ok_or_else(|| {
            let names: Vec<&str> = STAGES.iter().map(|it| it.name).collect();
            JsError::new(&format!("The lab has no stage {stage}. It has {}.", names.join(", ")))
        })?;
        Ok(LabTest { stage, program, shrinker: None })
    }

    /// The stage is judged by the seeds from 1 to this one.
    #[must_use]
    pub fn seeds(&self) -> u32 {
        self.stage.seeds as u32
    }

    /// Plays one seed, and returns its failure, or `undefined` if it passes.
    ///
    /// # Errors
    /// The program does not fit into a scenario.
    pub fn play(&self, seed: u32) -> Result<JsValue, JsValue> {
        let scenario = self.scenario(seed);
        let mut run = run(&scenario)?;
        run.keep_no_checkpoints();
        let reason = match judge(&mut run) {
            Verdict::Passed => return Ok(JsValue::UNDEFINED),
            Verdict::Failed(violation) => violation.statement,
            Verdict::Unknown(why) => why,
            other => format!("{other:?}"),
        };
        Ok(object(&Failure { seed, scenario, reason }))
    }

    /// Starts to shrink a seed's run. Returns false if it violates no check.
    pub fn begin_shrinking(&mut self, seed: u32) -> bool {
        self.shrinker = Shrinker::new(&self.scenario(seed), None).ok();
        self.shrinker.is_some()
    }

    /// Tries one smaller scenario. After the last, it returns the smallest that fails.
    pub fn shrink(&mut self) -> Option<String> {
        let shrinker = self.shrinker.as_mut()?;
        (!shrinker.step()).then(|| shrinker.text())
    }

    fn scenario(&self, seed: u32) -> String {
        set_program(&self.stage.scenario(seed.into()), &self.program)
    }
}
