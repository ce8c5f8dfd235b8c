//! The red note about a violated check, which goes where it covers nothing.

use crate::diagram::figure::geometry::{Extent, grown};
use crate::diagram::figure::paint::rect;
use crate::diagram::figure::words::Words;
use crate::diagram::ink::Ink;
use crate::diagram::text::Style;
use crate::pen::Anchor;
use crate::place::Area;
use happens_before_sim::diagram::figure::Note;

const PADDING: f64 = 11.0;
const OFFER: &str = "Show that request";
const OFFER_HEIGHT: f64 = 12.0;

pub struct PlacedNote {
    words: Words,
    pub area: Area,
}

impl PlacedNote {
    /// The note at the origin, at most this wide.
    pub fn new(note: &Note, width: f64) -> PlacedNote {
        let room = width - 2.0 * PADDING;
        let words = Words::default().with(Style::BOLD.coloured("hb-fb"), &note.title, room);
        let words = words.with(Style::NOTE.coloured("hb-fi"), &note.text, room);
        let [width, height] = words.size.map(|length| length + 2.0 * PADDING);
        PlacedNote { words, area: [0.0, 0.0, width, height + OFFER_HEIGHT] }
    }

    /// The note at the top or the bottom of a room, if some place there is free.
    pub fn within(note: &Note, room: Extent, is_free: &dyn Fn(Area) -> bool) -> Option<PlacedNote> {
        [340.0, 260.0, 520.0].into_iter().find_map(|width: f64| {
            let placed = PlacedNote::new(note, width.min(room[0]));
            let [.., width, height] = placed.area;
            let corners = [(0.0, 0.0), (1.0, 0.0), (0.0, 1.0), (1.0, 1.0), (0.5, 0.0), (0.5, 1.0)];
            let areas = corners.map(|(x, y)| {
                let (left, top) = (x * (room[0] - width), y * (room[1] - height));
                [left, top, left + width, top + height]
            });
            let area =
                areas.into_iter().find(|it| height <= room[1] && is_free(grown(*it, 10.0)))?;
            Some(PlacedNote { area, ..placed })
        })
    }

    pub fn draw(&self, ink: &mut Ink, is_traced: bool) {
        let [.., right, bottom] = self.area;
        ink.pen.open("g", "hb-violation hb-eb").raw(">");
        rect(ink, "hb-box hb-hair hb-ft", self.area, 9.0);
        self.words.draw(ink, grown(self.area, -PADDING), Anchor::Start, None);
        // The style sheet hides this unless a player can open the trace.
        let style = Style::SMALL_BOLD.coloured("hb-fi hb-offer");
        ink.write(
            style,
            (right - PADDING, bottom - 13.0),
            Anchor::End,
            if is_traced { OFFER } else { "" },
        );
        ink.pen.raw("</g>");
    }
}
