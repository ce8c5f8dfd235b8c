//! What the page needs of a system under load: live parameters, measurements and traces.

use super::Engine;
use crate::objects::object;
use happens_before::declare::Parameter;
use happens_before::picture::{Group, Size, request_trace};
use happens_before::process::NodeId;
use happens_before::run::Measurements;
use serde::Serialize;
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

#[derive(Serialize)]
struct LiveParameter<'a> {
    parameter: &'static Parameter,
    /// The value that the nodes share.
    value: (u64, u64),
    /// The nodes that have another value.
    exceptions: Vec<(&'a str, (u64, u64))>,
}

#[derive(Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
struct TracedRequest {
    name: String,
    outcome: String,
    started: f64,
    duration: f64,
    /// Some of its spans have reached the collector.
    is_collected: bool,
    /// It violated a check.
    is_wrong: bool,
}

#[derive(Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct Drawing {
    svg: String,
    label: String,
    width: f64,
    height: f64,
}

impl From<(Group, Size)> for Drawing {
    fn from((group, size): (Group, Size)) -> Drawing {
        Drawing { svg: group.svg, label: group.label, width: size.width, height: size.height }
    }
}

#[wasm_bindgen]
impl Engine {
    /// The parameters that can change during the run, with their values at the cursor.
    #[must_use]
    pub fn live_parameters(&self) -> JsValue {
        let (declaration, members) = (self.run.declaration(), &self.run.world().members);
        let all = declaration.parameters.iter().enumerate();
        let live = all.filter(|(_, it)| declaration.is_live(it.name)).map(|(place, parameter)| {
            let value = members.parameters(None)[place];
            let of_nodes = (0..).zip(self.run.names());
            let own =
                of_nodes.map(|(id, name)| (&**name, members.parameters(Some(NodeId(id)))[place]));
            LiveParameter { parameter, value, exceptions: own.filter(|it| it.1 != value).collect() }
        });
        object(&live.collect::<Vec<_>>())
    }

    /// The measurements at the cursor, if the run has any. Without `with_series` they have no samples.
    #[must_use]
    pub fn measurements(&self, with_series: bool) -> JsValue {
        let run = &self.run;
        object(&if with_series { Measurements::of(run) } else { Measurements::latest(run) })
    }

    /// The latest traced requests, newest first.
    #[must_use]
    pub fn traces(&self) -> JsValue {
        let listed = self.run.traces().into_iter().map(|trace| TracedRequest {
            is_collected: !trace.collected.spans.is_empty(),
            is_wrong: trace.outcome.is_wrong,
            name: trace.name,
            outcome: trace.outcome.text,
            started: trace.started_us as f64,
            duration: trace.duration_us as f64,
        });
        object(&listed.collect::<Vec<_>>())
    }

    /// The two waterfalls of a request among `traces`: as collected, and as it really happened.
    /// A design has no collector, so its requests have one.
    #[must_use]
    pub fn waterfalls(&self, request: &str, width: f64) -> JsValue {
        let trace = self.run.traces().into_iter().find(|trace| trace.name == request);
        let drawings = trace.iter().flat_map(|it| request_trace(it, width)).map(Drawing::from);
        let skipped = usize::from(self.run.declaration().runs_designs());
        object(&drawings.skip(skipped).collect::<Vec<_>>())
    }
}
