//! What the page calls to check a history from a file: a thin shell over `Inquiry`, in a module
//! of its own that is fetched when a file is opened. No logic lives here: what is many crosses
//! as typed arrays, what is looked at as plain objects.

#[path = "../../src/panic.rs"]
mod panic;

use happens_before_histories::{
    Columns, Consistency, Format, Inquiry, Model, Options, Unreadable, causal,
};
use js_sys::{Float64Array, JSON, Uint8Array, Uint32Array};
use serde::{Deserialize, Serialize};
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

/// About how many bytes a search may hold: half of what the module can address with ease.
const BYTES: usize = 1 << 30;

/// The check of one history.
#[wasm_bindgen]
pub struct Checker {
    inquiry: Inquiry,
}

/// How a history is to be read; what is not said is guessed.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Asking {
    format: Option<String>,
    model: Option<String>,
    consistency: Option<String>,
    init: Option<String>,
}

/// A model, and under what its histories can be judged.
#[derive(Serialize)]
struct ModelChoice {
    name: &'static str,
    has_start: bool,
    consistencies: Vec<String>,
}

/// All that a history can be read as.
#[derive(Serialize)]
struct Choices {
    formats: Vec<&'static str>,
    models: Vec<ModelChoice>,
}

/// Why a text cannot be read, and the line itself.
#[derive(Serialize)]
struct Refusal<'a> {
    line: usize,
    reason: String,
    text: &'a str,
}

/// A log with vector clocks.
#[derive(Serialize)]
struct Log<'a> {
    /// As `docs/trace.md` has it.
    recording: String,
    execution: &'a str,
    executions: &'a [String],
}

/// A plain object; these types always serialize.
fn object<T: Serialize + ?Sized>(value: &T) -> JsValue {
    let text = serde_json::to_string(value).unwrap_or_default();
    JSON::parse(&text).unwrap_or(JsValue::UNDEFINED)
}

fn refusal(text: &str, Unreadable { line, reason }: Unreadable) -> JsValue {
    let its = text.lines().nth(line.saturating_sub(1)).unwrap_or_default();
    let end = its.char_indices().nth(200).map_or(its.len(), |(end, _)| end);
    object(&Refusal { line, reason, text: &its[..end] })
}

fn rows(rows: &[usize]) -> Uint32Array {
    let rows: Vec<u32> = rows.iter().map(|&row| row as u32).collect();
    Uint32Array::from(rows.as_slice())
}

/// A number of steps; what is not a number is 0, what is too large the largest.
fn steps(steps: f64) -> u64 {
    steps as u64
}

/// All that a history can be read as.
#[wasm_bindgen]
#[must_use]
pub fn choices() -> JsValue {
    let choice = |model: Model| ModelChoice {
        name: model.name(),
        has_start: model.has_start(),
        consistencies: Consistency::all()
            .filter(|&it| model.knows(it))
            .map(Consistency::name)
            .collect(),
    };
    object(&Choices {
        formats: Format::ALL.into_iter().map(Format::name).collect(),
        models: Model::ALL.into_iter().map(choice).collect(),
    })
}

/// The text of a file in UTF-8 or UTF-16, with `\n` for every line ending.
///
/// # Errors
/// The line that is not text, and why.
#[wasm_bindgen]
pub fn decode(bytes: Vec<u8>) -> Result<String, JsValue> {
    let text = happens_before_histories::decode(bytes).map_err(|wrong| refusal("", wrong))?;
    Ok(if text.contains('\r') { text.replace("\r\n", "\n").replace('\r', "\n") } else { text })
}

/// Whether a text is a log with vector clocks, or one that gives them.
#[wasm_bindgen]
#[must_use]
pub fn is_log(text: &str) -> bool {
    causal::looks_so(text)
}

/// Reads a log with vector clocks as a recording; `parser` and `delimiter` are regular
/// expressions, nothing for what the log brings or ShiViz takes; `execution` is a label, nothing
/// for the first.
///
/// # Errors
/// The line that cannot be read, why, and its text.
#[wasm_bindgen]
pub fn read_log(
    text: &str,
    parser: Option<String>,
    delimiter: Option<String>,
    execution: Option<String>,
) -> Result<JsValue, JsValue> {
    let options = causal::Options { parser, delimiter, execution, relation: None };
    let (recording, report) =
        causal::recorded(text, &options).map_err(|wrong| refusal(text, wrong))?;
    let (execution, executions) = (report.execution.as_str(), report.executions.as_slice());
    Ok(object(&Log { recording, execution, executions }))
}

#[wasm_bindgen]
impl Checker {
    /// Reads a history; what `asking` does not say (JSON: `format`, `model`, `consistency`,
    /// `init`) is guessed. Nothing is decided.
    ///
    /// # Errors
    /// The line that cannot be read, why, and its text.
    #[wasm_bindgen(constructor)]
    pub fn new(text: &str, steps_max: f64, asking: &str) -> Result<Checker, JsValue> {
        let asking: Asking = serde_json::from_str(asking).unwrap_or_default();
        let named = |name: Option<String>| name.unwrap_or_default();
        let (format, model) = (named(asking.format), named(asking.model));
        let options = Options {
            format: Format::ALL.into_iter().find(|it| it.name() == format),
            model: Model::ALL.into_iter().find(|it| it.name() == model),
            consistency: asking.consistency.and_then(|name| name.parse().ok()),
            init: asking.init,
            steps: steps(steps_max),
            bytes: BYTES,
            ..Options::default()
        };
        let inquiry = Inquiry::new(text, &options).map_err(|wrong| refusal(text, wrong))?;
        Ok(Checker { inquiry })
    }

    /// Goes on for about so many steps; how far it is then.
    #[must_use]
    pub fn advance(&mut self, most: f64) -> JsValue {
        self.inquiry.advance(steps(most));
        object(&self.inquiry.progress())
    }

    /// Allows so many steps in all.
    pub fn raise(&mut self, steps_max: f64) {
        self.inquiry.raise(steps(steps_max), BYTES);
    }

    /// What is said once.
    #[must_use]
    pub fn picture(&mut self) -> JsValue {
        object(&self.inquiry.picture())
    }

    /// Numbers of all operations, one column after another: process, key, call, end, call_at,
    /// end_at, fate, where the label ends. Then the labels, as UTF-8, and the times of call and
    /// return, µs.
    #[must_use]
    pub fn columns(&self) -> Box<[JsValue]> {
        let Columns {
            process,
            key,
            call,
            end,
            call_at,
            end_at,
            fate,
            labels,
            label_ends,
            time,
            end_time,
        } = self.inquiry.columns();
        let numbers = [process, key, call, end, call_at, end_at, fate, label_ends];
        let mut columns: Vec<JsValue> =
            numbers.iter().map(|it| Uint32Array::from(it.as_slice()).into()).collect();
        columns.push(Uint8Array::from(labels.as_bytes()).into());
        columns.push(Float64Array::from(time.as_slice()).into());
        columns.push(Float64Array::from(end_time.as_slice()).into());
        columns.into()
    }

    /// The rows of a key in an order that explains it, or that comes furthest.
    #[must_use]
    pub fn order(&self, key: u32) -> Uint32Array {
        rows(&self.inquiry.order(key as usize))
    }

    /// A single operation.
    #[must_use]
    pub fn look(&self, row: u32) -> JsValue {
        self.inquiry.look(row as usize).map_or(JsValue::UNDEFINED, |look| object(&look))
    }
}
