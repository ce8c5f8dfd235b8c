//! Reads a recording from its text.

use happens_before::recorded::{FORMAT, Recorded, Value};
use std::path::Path;

struct Json<'a>(&'a serde_json::Value);

impl Value for Json<'_> {
    fn field(&self, name: &str) -> Option<Self> {
        self.0.get(name).filter(|it| !it.is_null()).map(Json)
    }
    fn items(&self) -> Option<Vec<Self>> {
        Some(self.0.as_array()?.iter().map(Json).collect())
    }
    fn number(&self) -> Option<f64> {
        self.0.as_f64()
    }
    fn text(&self) -> Option<String> {
        self.0.as_str().map(String::from)
    }
    fn truth(&self) -> Option<bool> {
        self.0.as_bool()
    }
}

/// Whether a text begins as a recording does.
pub fn is_recording(text: &str) -> bool {
    let header = text.lines().next().filter(|line| line.starts_with('{'));
    let header = header.and_then(|line| serde_json::from_str::<serde_json::Value>(line).ok());
    header.is_some_and(|it| it["format"] == FORMAT)
        || text.starts_with(&format!("{{\"format\":\"{FORMAT}\""))
}

/// Prints an error if the text is not a valid recording.
pub fn read(text: &str, path: &Path) -> Option<Recorded> {
    let lines: Vec<serde_json::Result<serde_json::Value>> =
        text.trim_end().lines().map(serde_json::from_str).collect();
    let values =
        lines.iter().map(|it| it.as_ref().map(Json).map_err(|_| "This is not JSON.".into()));
    let complain = |wrong: happens_before::recorded::ReadError| {
        let message = crate::shared::output::plain(&wrong.message);
        eprintln!("error: {}, line {}: {message}", path.display(), wrong.line);
    };
    Recorded::read(values).map_err(complain).ok()
}
