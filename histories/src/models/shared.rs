//! Sets, stacks and multi-registers whose states share memory. The consistency crate's
//! specifications copy the whole object for each operation, which makes checking a growing object
//! quadratic. The wrapper here passes them only the part of the object that an operation touches.

mod tree;

pub use tree::Tree;

use crate::value::{Key, Value};
use happens_before_consistency::linear::{
    Access, MultiRegister, Outcomes, Set, SetInput, SetOutput, Specification, Stack,
};

/// An object's state as a persistent map of numbered or named cells.
type Cells = Tree<Value, Value>;

/// A specification that starts empty, and whose state can be kept in cells.
pub trait InCells: Specification {
    /// Rebuilds the whole state from the cells.
    fn whole(cells: &Cells) -> Self::State;

    /// The part of the state that determines an operation's result, or `None` if the operation
    /// clearly cannot have produced `output`.
    fn touched(
        cells: &Cells,
        input: &Self::Input,
        output: Option<&Self::Output>,
    ) -> Option<Self::State>;

    /// Writes the updated part, `after`, back into a copy of the cells.
    fn store(cells: &Cells, input: &Self::Input, after: Self::State) -> Cells;
}

impl InCells for Set<Value> {
    fn whole(cells: &Cells) -> Self::State {
        cells.iter().map(|(element, _)| element.clone()).collect()
    }

    fn touched(
        cells: &Cells,
        input: &Self::Input,
        output: Option<&Self::Output>,
    ) -> Option<Self::State> {
        match (input, output) {
            (SetInput::Add(it) | SetInput::Remove(it) | SetInput::Contains(it), _) => {
                Some(cells.get(it).map(|_| it.clone()).into_iter().collect())
            }
            (_, Some(SetOutput::Elements(found))) if found.len() != cells.len() => None,
            (SetInput::Read, _) => Some(Self::whole(cells)),
        }
    }

    fn store(cells: &Cells, input: &Self::Input, _after: Self::State) -> Cells {
        match input {
            SetInput::Add(element) => cells.with(element.clone(), Value::Nil),
            SetInput::Remove(element) => cells.without(element),
            SetInput::Contains(_) | SetInput::Read => cells.clone(),
        }
    }
}

/// The cells of a stack are numbered from the bottom, and an operation touches the top one.
impl InCells for Stack<Value> {
    fn whole(cells: &Cells) -> Self::State {
        cells.iter().map(|(_, value)| value.clone()).collect()
    }

    fn touched(cells: &Cells, _: &Self::Input, _: Option<&Self::Output>) -> Option<Self::State> {
        Some(cells.get(&Value::Int(cells.len() as i64)).cloned().into_iter().collect())
    }

    fn store(cells: &Cells, _: &Self::Input, mut after: Self::State) -> Cells {
        let (depth, touched) = (cells.len() as i64, cells.len().min(1));
        match after.drain(..).nth(touched) {
            Some(pushed) => cells.with(Value::Int(depth + 1), pushed),
            None => cells.without(&Value::Int(depth)),
        }
    }
}

impl InCells for MultiRegister<Key, Value> {
    fn whole(cells: &Cells) -> Self::State {
        cells.iter().map(|(key, value)| (Key(key.clone()), value.clone())).collect()
    }

    fn touched(
        cells: &Cells,
        input: &Self::Input,
        _: Option<&Self::Output>,
    ) -> Option<Self::State> {
        let held = |access: &Access<Key, Value>| {
            let (Access::Read(key) | Access::Write(key, _)) = access;
            Some((key.clone(), cells.get(&key.0)?.clone()))
        };
        Some(input.iter().filter_map(held).collect())
    }

    fn store(cells: &Cells, _: &Self::Input, after: Self::State) -> Cells {
        let changed = after.into_iter().filter(|(key, value)| cells.get(&key.0) != Some(value));
        changed.fold(cells.clone(), |cells, (key, value)| cells.with(key.0, value))
    }
}

/// Wraps a specification so that its state is kept in cells.
pub struct Shared<S>(pub S);

impl<S: InCells> Specification for Shared<S> {
    type State = Cells;
    type Input = S::Input;
    type Output = S::Output;
    type Key = ();

    fn start(&self) -> Cells {
        Cells::default()
    }

    fn step(&self, cells: &Cells, input: &S::Input, output: Option<&S::Output>) -> Outcomes<Cells> {
        let Some(touched) = S::touched(cells, input, output) else { return Outcomes::Illegal };
        let store = |after| S::store(cells, input, after);
        match self.0.step(&touched, input, output) {
            Outcomes::Illegal => Outcomes::Illegal,
            Outcomes::Same => Outcomes::Same,
            Outcomes::One(after) => Outcomes::One(store(after)),
            Outcomes::Several(after) => Outcomes::Several(after.into_iter().map(store).collect()),
        }
    }

    fn only_reads(&self, input: &S::Input, output: Option<&S::Output>) -> bool {
        self.0.only_reads(input, output)
    }

    fn tells(&self, input: &S::Input, output: &S::Output) -> bool {
        self.0.tells(input, output)
    }

    fn repeats(&self, input: &S::Input) -> bool {
        self.0.repeats(input)
    }

    fn name_input(&self, input: &S::Input) -> String {
        self.0.name_input(input)
    }

    fn name_output(&self, output: &S::Output) -> String {
        self.0.name_output(output)
    }

    fn name_state(&self, cells: &Cells) -> String {
        self.0.name_state(&S::whole(cells))
    }

    fn weight(&self, cells: &Cells) -> usize {
        cells.weight()
    }
}
