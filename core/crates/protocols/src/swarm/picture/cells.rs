//! The cells of a peer's row: its pieces, or its upload slots.

use super::super::Message;
use super::super::peer::Slot;
use super::super::pieces::Piece;
use super::Group;
use super::layout::Style;
use crate::kit::figure::Part;
use crate::kit::*;

/// The most slots that a row shows.
const SLOTS_MAX: usize = 8;

impl Group<'_> {
    /// A chip for each piece, which names its supplier. A piece that the node had from the
    /// start shows its number, in the node's own colour.
    fn chips(&self, id: NodeId) -> Vec<Chip> {
        let account = self.account(id);
        let from =
            |fill, supplier| Chip::new(fill, server_name(supplier)).colour(self.colour(supplier));
        let mut chips = alloc::vec![Chip::outlined(""); self.view.config().pieces.into()];
        let mut put = |piece: Piece, chip| {
            if let Some(place) = chips.get_mut(usize::from(piece) - 1) {
                *place = chip;
            }
        };
        for (&asked, neighbour) in self.peer(id).iter().flat_map(|it| it.neighbours.iter()) {
            if let Some((piece, _)) = neighbour.request {
                put(piece, Chip::outlined("?").colour(self.colour(asked)));
            }
        }
        for &supplier in &self.nodes {
            let upload = self.peer(supplier).and_then(|it| it.uplink.current);
            if let Some(upload) = upload.filter(|it| it.to == id && account.is_present) {
                put(upload.piece, from(Fill::Pending, supplier));
            }
        }
        // A piece stays dashed during its last message delay, instead of blinking out.
        for (flight, message) in self.view.flights().filter(|(it, _)| it.to == id) {
            if let Message::Piece { piece, .. } = *message {
                put(piece, from(Fill::Pending, flight.from));
            }
        }
        for record in &account.records {
            let is_corrupt = account.corrupt.contains(record.piece);
            let fill = match account.stored.contains(record.piece) {
                _ if !account.is_present => Fill::Faulty,
                true if !is_corrupt => Fill::Settled,
                _ => Fill::Held,
            };
            let own = Chip::new(fill, record.piece).colour(self.colour(id));
            put(
                record.piece,
                record.supplier.map_or(own, |it| from(fill, it)).wrong_if(is_corrupt),
            );
        }
        chips
    }

    /// All cells of the table are equally wide, so that its columns line up.
    fn cell(&self, mut chip: Chip) -> Part {
        let last = self.nodes[if self.is_swarm() { self.nodes.len() - 1 } else { 0 }];
        // A cell without any text would be a little square.
        if chip.text.is_empty() {
            chip.text.push('·');
        }
        Part::cell(chip).small().as_wide_as(server_name(last))
    }

    pub(super) fn pieces(&self, id: NodeId) -> Part {
        let chips = self.chips(id);
        let named =
            |(piece, chip)| self.cell(chip).named(format_args!("{}-{piece}", server_name(id)));
        Part::grid(chips.len()).with_all((1..).zip(chips).map(named))
    }

    pub(super) fn squares(&self, id: NodeId) -> Part {
        let chips = self.chips(id);
        let square = |mut chip: Chip| {
            chip.text.clear();
            Part::cell(chip).small()
        };
        // Two lines of squares are as tall as the node's name.
        Part::grid(chips.len().div_ceil(2).min(10)).with_all(chips.into_iter().map(square))
    }

    /// How many of the nodes that are present have this piece intact.
    pub(super) fn copies_of(&self, piece: Piece) -> usize {
        let present = self.nodes.iter().map(|id| self.account(*id)).filter(|it| it.is_present);
        present.filter(|it| (it.stored - it.corrupt).contains(piece)).count()
    }

    pub(super) fn copies(&self) -> Part {
        let count = |piece| {
            let copies = self.copies_of(piece);
            let chip = if copies == 0 { Chip::outlined(0) } else { Chip::plain(copies) };
            self.cell(chip).marked_if(copies == 0).named(format_args!("copies-{piece}"))
        };
        let file = self.view.config().file();
        Part::grid(file.len()).with_all(file.iter().map(count))
    }

    pub(super) fn slots(&self, id: NodeId) -> Part {
        let holders = |slot, fill| {
            let ids = self.peer(id).map_or_default(|it| it.holders_of(slot));
            ids.into_iter().map(move |it| Chip::new(fill, server_name(it)).colour(self.colour(it)))
        };
        let mut chips: Vec<Chip> = holders(Slot::Regular, Fill::Settled).collect();
        chips.extend(holders(Slot::Optimistic, Fill::Pending));
        let count = chips.len().max(self.view.config_of(id).slots).min(SLOTS_MAX);
        chips.resize(count, Chip::outlined(""));
        let cells = chips.into_iter().map(|chip| self.cell(chip));
        Part::grid(count).with_all(cells).named(format_args!("slots-{}", server_name(id)))
    }
}

pub(super) fn piece_legend(groups: &[Group]) -> Vec<Chip> {
    match groups[0].style() {
        Style::Table | Style::Squares => {}
        Style::Bars => return Vec::new(),
        Style::Names => {
            let states = [Chip::held("has some pieces"), Chip::settled("has the whole file")];
            return states.map(|it| it.colour(1)).into();
        }
    }
    let origin = if groups[0].is_swarm() { "from the seed" } else { "from the server" };
    let origin = if groups.len() > 1 { "from the seed or server" } else { origin };
    let mut legend = alloc::vec![Chip::settled(origin).colour(1)];
    if groups[0].is_swarm() {
        legend.push(Chip::settled("other colours: from a peer").colour(2));
    }
    legend
        .extend([Chip::outlined("requested"), Chip::pending("on its way")].map(|it| it.colour(1)));
    legend
}

pub(super) fn slot_legend() -> Vec<Chip> {
    alloc::vec![Chip::settled("regular slot").colour(2), Chip::pending("optimistic slot").colour(2)]
}
