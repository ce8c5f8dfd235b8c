//! Parameters that do nothing unless another parameter has a certain value.

/// Some parameters, and the setting that they need. A scenario that changes one of them without that
/// setting gets a warning.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Prerequisite {
    /// The parameters that depend on the other.
    pub parameters: &'static [&'static str],
    /// The other parameter.
    pub on: &'static str,
    /// If that is a choice, the words that give them an effect.
    pub words: &'static [&'static str],
    /// If it is a count, the least that does.
    pub least: u64,
    /// A further choice and its word, with which they have an effect anyway.
    pub alternative: Option<(&'static str, &'static str)>,
}

impl Prerequisite {
    /// These parameters do nothing unless the choice `on` is one of these words.
    pub const fn on_choice(
        parameters: &'static [&'static str],
        on: &'static str,
        words: &'static [&'static str],
    ) -> Prerequisite {
        Prerequisite { parameters, on, words, least: 0, alternative: None }
    }

    /// These parameters do nothing unless the count `on` is at least this.
    pub const fn on_count(
        parameters: &'static [&'static str],
        on: &'static str,
        least: u64,
    ) -> Prerequisite {
        Prerequisite { parameters, on, words: &[], least, alternative: None }
    }

    /// They also have an effect if this choice has this word.
    #[must_use]
    pub const fn or_with(self, choice: &'static str, word: &'static str) -> Prerequisite {
        Prerequisite { alternative: Some((choice, word)), ..self }
    }
}
