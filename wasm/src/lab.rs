//! Tests a program against a stage of the Raft lab, one run at a time.

use crate::objects::object;
use crate::protocols::run;
use happens_before::explore::vary::RunNumber;
use happens_before::language::set_program;
use happens_before_maelstrom::Shrinker;
use happens_before_maelstrom::lab::{Coverage, STAGES, Stage, Verdict, judge, judge_varied};
use wasm_bindgen::prelude::{JsError, JsValue, wasm_bindgen};

/// Stands between a run's number and the earlier stage that it belongs to.
const OF: &str = " of ";

/// A run that does not pass.
#[derive(serde::Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
struct Failure {
    /// Its name, such as `18`, `18.1` or `18.1 of raft-4`.
    seed: String,
    scenario: String,
    reason: String,
    /// Whether it violates a check. Otherwise the lab could not tell.
    is_violation: bool,
    /// Whether all its checks hold, but it has not shown that the stage's task was done.
    lacks_evidence: bool,
}

/// A stage and a program.
#[wasm_bindgen]
pub struct LabTest {
    stage: &'static Stage,
    program: String,
    /// What the runs that have passed here have not judged.
    coverage: Coverage,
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
        Ok(LabTest { stage, program, coverage: Coverage::default(), shrinker: None })
    }

    /// The names of the runs that the stage is judged on, in order.
    #[must_use]
    pub fn seeds(&self) -> Vec<String> {
        let with_repeat = |number: RunNumber| {
            let repeated = self.stage.repeated().filter(|_| number.variation == 1);
            [number.to_string()]
                .into_iter()
                .chain(repeated.map(|it| format!("{number}{OF}{}", it.name)))
        };
        self.stage.runs().flat_map(with_repeat).collect()
    }

    /// Plays one run, and returns its failure, or `undefined` if it passes.
    ///
    /// # Errors
    /// The name is not a run's, or the program does not fit into a scenario.
    pub fn play(&mut self, seed: String) -> Result<JsValue, JsValue> {
        let repeated = self
            .stage
            .repeated()
            .and_then(|stage| Some((stage, seed.strip_suffix(stage.name)?.strip_suffix(OF)?)));
        let (stage, number) = repeated.unwrap_or((self.stage, &seed));
        let (text, scope) = stage.run(number.parse().map_err(JsError::new)?);
        let scenario = set_program(&text, &self.program);
        let mut run = run(&scenario)?;
        run.keep_no_checkpoints();
        let (verdict, scenario) = match scope {
            Some(scope) => judge_varied(&mut run, scope),
            None => (judge(&mut run), scenario),
        };
        let is_violation = matches!(verdict, Verdict::Failed(_));
        let lacks_evidence = matches!(verdict, Verdict::Passed);
        let reason = match verdict {
            Verdict::Passed => {
                let coverage = Coverage::of(self.stage, run.world());
                self.coverage.merge(&coverage);
                let Some(why) = coverage.missing() else { return Ok(JsValue::UNDEFINED) };
                why.to_string()
            }
            Verdict::Failed(violation) => violation.statement,
            Verdict::Unknown(why) => why,
            other => format!("{other:?}"),
        };
        Ok(object(&Failure { seed, scenario, reason, is_violation, lacks_evidence }))
    }

    /// What the runs that have passed here have not judged, for [`caveats`](Self::caveats).
    #[must_use]
    pub fn coverage(&self) -> String {
        serde_json::to_string(&self.coverage).unwrap_or_default()
    }

    /// The sentences that a pass must add, given the coverage of every test that has played some runs.
    ///
    /// # Errors
    /// A text is no coverage.
    pub fn caveats(&self, coverages: Vec<String>) -> Result<Vec<String>, JsError> {
        let mut all = Coverage::default();
        for text in coverages {
            all.merge(&serde_json::from_str(&text)?);
        }
        Ok(all.caveats())
    }

    /// Starts to shrink the scenario of a failure. Returns false if it violates no check.
    pub fn begin_shrinking(&mut self, scenario: &str) -> bool {
        self.shrinker = Shrinker::new(scenario, None).ok();
        self.shrinker.is_some()
    }

    /// Tries one smaller scenario. After the last, it returns the smallest that fails.
    pub fn shrink(&mut self) -> Option<String> {
        let shrinker = self.shrinker.as_mut()?;
        (!shrinker.step()).then(|| shrinker.text())
    }
}
