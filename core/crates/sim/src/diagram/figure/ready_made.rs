//! Parts that several figures compose in the same way.

use super::Part;
use crate::diagram::{Chip, Fill};
use core::fmt::Display;

impl Part {
    /// A point on a lane of a [`sequence`](Part::sequence), where arrows start or end.
    pub fn dot(colour: u64) -> Part {
        Part::cell(Chip::settled("").colour(colour)).small().round()
    }

    /// A card with a numbered dot for each voter, solid if its vote has been counted. The card has
    /// the chip's text as its title.
    pub fn tally(chip: Chip, votes: impl IntoIterator<Item = bool>) -> Part {
        let vote = |(number, has_voted): (u32, bool)| {
            let dot = match has_voted {
                true => Chip::settled(number).colour(chip.colour),
                false => Chip::outlined(number),
            };
            Part::cell(dot).small().round()
        };
        let dots = Part::row().with_all((1..).zip(votes).map(vote));
        let title = chip.text.clone();
        Part::frame(title).chip(Chip { text: Default::default(), ..chip }).small().with(dots)
    }

    /// A state diagram: a row of states, each a name and what it means, with the current one solid.
    /// Each state is named `state-NAME`, for the arrows that are its transitions.
    pub fn states(
        states: impl IntoIterator<Item = (impl Display, impl Display)>,
        current: usize,
    ) -> Part {
        let state = |(position, (name, meaning))| {
            let fill = if position == current { Fill::Settled } else { Fill::Outlined };
            let cell = Part::cell(Chip::new(fill, "")).named(format_args!("state-{name}"));
            cell.title(name).subtitle(meaning).marked_if(position == current)
        };
        Part::flow().with_all(states.into_iter().enumerate().map(state))
    }
}
