//! Keys that JSON output adds to the library's types: a verdict's status, and the former name of a
//! renamed check, for scripts that compare names.

use happens_before::explore::Row;
use happens_before::run::{Verdict, former_check_name};
use serde::{Serialize, Serializer};

/// A part of a report that is about one check.
pub trait AboutCheck: Serialize {
    /// The check's plain name.
    fn check(&self) -> &str;
    /// A verdict's status, which tells more cases apart than its `outcome`.
    fn status(&self) -> Option<&'static str> {
        None
    }
}

impl AboutCheck for Verdict {
    fn check(&self) -> &str {
        &self.plain
    }

    fn status(&self) -> Option<&'static str> {
        Some(Verdict::status(self).word())
    }
}

impl AboutCheck for Row {
    fn check(&self) -> &str {
        &self.promise
    }
}

#[derive(Serialize)]
struct WithFormerName<'a, T> {
    #[serde(flatten)]
    item: &'a T,
    #[serde(skip_serializing_if = "Option::is_none")]
    status: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    former_name: Option<&'static str>,
}

/// For `serialize_with`: adds the key `former_name` to each item whose check was renamed.
pub fn with_former_names<S: Serializer>(
    items: &[impl AboutCheck],
    serializer: S,
) -> Result<S::Ok, S::Error> {
    serializer.collect_seq(items.iter().map(|item| WithFormerName {
        item,
        status: item.status(),
        former_name: former_check_name(item.check()),
    }))
}
