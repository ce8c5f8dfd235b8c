//! A client's operation.

use crate::declare::{Argument, Declaration};
use crate::machine::{Answer, Command, OperationData, OperationKind, OperationOutcome, Text};
use crate::process::RequestId;
use alloc::string::String;
use alloc::vec::Vec;

/// A client's operation in the history. Its texts are for display, and
/// [`operation_data`](crate::world::jobs::Operations::operation_data) has its kind, key and values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation {
    /// Its client and number.
    pub id: RequestId,
    /// When it was invoked.
    pub invoked_us: u64,
    /// When it was answered. It stays `None` if the client gives up.
    pub returned_us: Option<u64>,
    /// The client has stopped waiting.
    pub given_up: bool,
    /// The request as text: "put x 3".
    pub request: String,
    /// The answer as text.
    pub answer: String,
}

impl Operation {
    /// Takes the operation's data from its printed words, for a machine that gives none. If they are
    /// those of a key-value command, so are the answer's.
    pub(crate) fn data_from_words(&self, declaration: &Declaration) -> OperationData {
        let (name, rest) = self.request.split_once(' ').unwrap_or((&self.request, ""));
        let declared = declaration.operations.iter().find(|it| it.name == name);
        let arguments = declared.map_or(&[][..], |it| it.arguments);
        let words: Vec<String> = rest.split_whitespace().map(String::from).collect();
        if let Some(command) = Command::parse(name, &words, 0) {
            let is = |answer: Answer| self.answer == alloc::format!("{answer}");
            let answer = match command {
                Command::Get(_) if is(Answer::Value(None)) => Answer::Value(None),
                Command::Get(_) => Answer::Value(Some(self.answer.as_str().into())),
                Command::Cas { .. } => Answer::Swapped(!is(Answer::Swapped(false))),
                _ => Answer::Done,
            };
            return command.operation_data(self.returned_us.and(Some(&answer)));
        }
        let mut words = words.into_iter().map(Text::from);
        let key = (arguments.first() == Some(&Argument::Key)).then(|| words.next()).flatten();
        OperationData::new(OperationKind::Other(name.into()), key, words.collect())
            .with_outcome(self.returned_us.map(|_| OperationOutcome::Done))
    }
}
