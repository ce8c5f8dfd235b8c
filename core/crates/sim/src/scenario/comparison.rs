//! Reads the comparisons that the released tree keeps as canonical text.

use crate::language::{self, Literal, OPERATOR_CHARS, OPERATORS, Total};

/// An operator and the value on its right.
#[derive(Clone, Copy, Debug)]
pub struct Comparison<'a> {
    operator: &'static str,
    operand: &'a str,
}

impl<'a> Comparison<'a> {
    /// Reads the canonical form, `>= 3`.
    pub fn parse(text: &'a str) -> Option<Self> {
        let (operator, operand) = text.split_once(' ')?;
        let (_, operator) = OPERATORS.iter().find(|(_, canonical)| *canonical == operator)?;
        Some(Comparison { operator, operand })
    }

    /// See [`language::Comparison::holds_of`].
    pub fn holds_of(&self, text: &str) -> Option<bool> {
        self.lower().holds_of(text)
    }

    pub(super) fn lower(self) -> language::Comparison {
        language::Comparison { operator: self.operator, operand: Literal::parse(self.operand) }
    }
}

/// Whether a field's text is the value that a property names, with or without quotes.
pub fn is_value(text: &str, value: &str) -> bool {
    Literal::parse(value).text == text
}

impl Total {
    /// Reads the canonical form, `answered < 3`.
    #[doc(hidden)]
    pub fn compared_in(text: &str) -> Option<(Total, Comparison<'_>)> {
        let (word, rest) = text.split_once(' ')?;
        Some((Total::named(word)?, Comparison::parse(rest)?))
    }
}

/// The number of messages sent so far: `messages`, or for one type `messages append`.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct MessageCount<'a> {
    /// The message type as the protocol declares it, or `None` for all types.
    pub kind: Option<&'a str>,
}

impl<'a> MessageCount<'a> {
    /// Reads the canonical form, `messages append < 3`.
    pub fn compared_in(text: &'a str) -> Option<(Self, Comparison<'a>)> {
        let (subject, rest) = text.split_at(text.find(OPERATOR_CHARS)?);
        let kind = language::counted_messages(subject.trim_end())?;
        Some((MessageCount { kind }, Comparison::parse(rest)?))
    }
}
