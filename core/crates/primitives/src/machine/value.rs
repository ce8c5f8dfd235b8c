//! A string value with constant-time appends. Its parts are concatenated when it is read.

use super::Text;
use crate::chunks::text_weight;
use alloc::rc::Rc;
use alloc::string::String;
use core::cell::OnceCell;
use core::fmt::{self, Debug};
use core::hash::{Hash, Hasher};
use core::panic::RefUnwindSafe;

/// Up to this length, copying the text is cheaper than keeping its parts.
const COPIED_BYTES_MAX: usize = 256;

/// It compares, hashes and prints like its text, so digests do not depend on its form.
#[derive(Clone)]
pub(super) enum Value {
    Whole(Text),
    Appended(Rc<Parts>),
}

#[derive(Clone)]
pub(super) struct Parts {
    start: Text,
    rest: String,
    /// `start` and `rest` together, once they have been read.
    joined: OnceCell<Text>,
}

// The cell is only a cache of the other fields, so a panic cannot leave it inconsistent.
impl RefUnwindSafe for Parts {}

impl Value {
    pub(super) fn text(&self) -> &Text {
        match self {
            Value::Whole(text) => text,
            Value::Appended(parts) => parts.joined.get_or_init(|| join(&parts.start, &parts.rest)),
        }
    }

    pub(super) fn append(&mut self, more: &str) {
        match self {
            Value::Whole(text) if text.len() <= COPIED_BYTES_MAX => *text = join(text, more),
            Value::Appended(parts) if parts.joined.get().is_none() => {
                Rc::make_mut(parts).rest.push_str(more);
            }
            _ => {
                let (start, rest, joined) = (self.text().clone(), more.into(), OnceCell::new());
                *self = Value::Appended(Rc::new(Parts { start, rest, joined }));
            }
        }
    }

    /// About how many bytes it owns on the heap. Reading it does not change that figure.
    pub(super) fn weight(&self) -> usize {
        match self {
            Value::Whole(text) => text_weight(text),
            Value::Appended(parts) => {
                size_of::<Parts>() + text_weight(&parts.start) + parts.rest.len()
            }
        }
    }
}

fn join(start: &str, rest: &str) -> Text {
    [start, rest].concat().into()
}

impl PartialEq for Value {
    fn eq(&self, other: &Value) -> bool {
        self.text() == other.text()
    }
}

impl Eq for Value {}

impl Hash for Value {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.text().hash(state);
    }
}

impl Debug for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.text().fmt(f)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::StableHasher;
    use alloc::string::ToString;
    use alloc::vec::Vec;
    use core::assert_matches;

    fn hash(value: &impl Hash) -> u64 {
        let mut hasher = StableHasher::with_state(0);
        value.hash(&mut hasher);
        hasher.finish()
    }

    #[test]
    fn a_value_and_its_earlier_copies_equal_their_texts() {
        let (mut value, mut text) = (Value::Whole("".into()), String::new());
        let mut copies = Vec::new();
        for number in 0..400 {
            value.append(&number.to_string());
            text += &number.to_string();
            if number % 7 == 0 {
                copies.push((value.clone(), Text::from(&*text)));
            }
            if number % 11 == 0 {
                assert_eq!(&**value.text(), text);
            }
        }
        assert_matches!(value, Value::Appended(_));
        for (value, text) in copies {
            assert_eq!((value.text(), hash(&value)), (&text, hash(&text)));
        }
    }
}
