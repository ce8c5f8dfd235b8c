//! Draws a key space as a ring, with its owners, tokens, keys and hops.

use super::ink::{Ink, around, centre};
use super::text::{Style, wrap};
use crate::epoch_class;
use crate::pen::{Anchor, Pen};
use crate::place::Area;
use crate::plane::{self, Point, direction, distance, middle, moved};
use alloc::string::String;
use alloc::vec::Vec;
use core::f64::consts::TAU;
use happens_before_primitives::order::CompactSort;
use happens_before_sim::diagram::{Chip, Fill, KeyRing, RingArc};

const TURN: f64 = 65_536.0;
/// Half the thickness of the ring at zoom 1.
const HALF: f64 = 7.0;
/// How far outside the ring a key range is drawn while it moves to a new owner.
const LIFT: f64 = 27.0;
const FIGURE: Style = Style { size: 24.0, ..Style::MONO };
/// More keys or hops than this are not drawn.
const KEYS_MAX: usize = 24;
const HOPS_MAX: usize = 200;
const SPREAD_ROUNDS: usize = 400;

#[derive(Clone, Copy)]
struct Circle {
    centre: Point,
    radius: f64,
    /// The scale of the ring's thickness and of its tokens.
    zoom: f64,
}

impl Circle {
    /// The point at a fraction of a full turn, `out` px (before zoom) outside the ring.
    fn at(self, share: f64, out: f64) -> Point {
        plane::around(self.centre, (self.radius + out * self.zoom).max(1.0), share)
    }

    /// Adds an arc to path data, in two halves, so that it may be a whole turn.
    fn arc(self, data: &mut Pen, from: f64, to: f64, out: f64) {
        let radius = (self.radius + out * self.zoom).max(1.0);
        for share in [(from + to) / 2.0, to] {
            data.raw("A").point((radius, radius)).raw(if to > from {
                " 0 0 1 "
            } else {
                " 0 0 0 "
            });
            data.point(self.at(share, out));
        }
    }
}

fn share(position: u16) -> f64 {
    f64::from(position) / TURN
}

pub(super) fn draw(ink: &mut Ink, ring: &KeyRing, area: Area) {
    let side = (area[2] - area[0]).min(area[3] - area[1]);
    let zoom = (side / 400.0).clamp(1.0, 1.25);
    let radius = (side / 2.0 - (LIFT + HALF + 3.0) * zoom).max(12.0);
    let circle = Circle { centre: centre(area), radius, zoom };
    ink.pen.circle("hb-link", circle.centre, circle.radius);
    for arc in &ring.arcs {
        self::arc(ink, circle, arc);
    }
    for (from, to, chip) in ring.hops.iter().take(HOPS_MAX) {
        hop(ink, circle, share(*from), share(*to), chip);
    }
    tokens(ink, circle, &ring.tokens);
    let (figure, words) = &ring.centre;
    let lines = wrap(Style::NOTE, words, (circle.radius * 1.2).max(60.0));
    let mut y = circle.centre.1 - if figure.is_empty() { 0.0 } else { 12.0 };
    for (style, text) in
        [(FIGURE, figure)].into_iter().chain(lines.iter().map(|it| (Style::NOTE, it)))
    {
        if !text.is_empty() {
            let style = style.scaled(zoom);
            plate(ink, &[(style, text)], &[(circle.centre.0, y)]);
            y += style.size / 2.0 + 9.0 * zoom;
        }
    }
    for (position, name, note) in ring.keys.iter().take(KEYS_MAX) {
        key(ink, circle, share(*position), name, note);
    }
}

/// Writes centred lines on a plain background at the first of `centres` that is free.
fn plate(ink: &mut Ink, lines: &[(Style, &str)], centres: &[Point]) -> Option<Area> {
    let width = lines.iter().map(|(style, text)| style.width(text)).fold(0.0, f64::max) + 4.0;
    let height = lines.iter().map(|(style, _)| style.size + 2.5).sum();
    let area = ink.claim(centres, width, height)?;
    ink.pen.rect("hb-plate", centre(area), (width, height), 3.0);
    let mut top = area[1];
    for (style, text) in lines {
        ink.write(*style, (centre(area).0, top + style.size / 2.0 + 1.25), Anchor::Middle, text);
        top += style.size + 2.5;
    }
    Some(area)
}

fn arc(ink: &mut Ink, circle: Circle, arc: &RingArc) {
    let length = if arc.from == arc.to { 1.0 } else { share(arc.to.wrapping_sub(arc.from)) };
    let (from, to) = (share(arc.from), share(arc.from) + length);
    let pixels = length * TAU * circle.radius;
    let band = |ink: &mut Ink, chip: &Chip, out: f64| {
        let mut data = Pen::default();
        data.raw("M").point(circle.at(from, out + HALF));
        circle.arc(&mut data, from, to, out + HALF);
        data.raw("L").point(circle.at(to, out - HALF));
        circle.arc(&mut data, to, from, out - HALF);
        let class = match chip.fill {
            _ if chip.is_wrong => "hb-accused hb-wrong",
            Fill::Settled | Fill::Plain => "hb-ff",
            _ if pixels < 4.0 => "hb-ft",
            Fill::Pending => "hb-chip hb-ft hb-dashed",
            Fill::Held => "hb-chip hb-ft",
            Fill::Faulty => "hb-off",
            _ => "hb-chip hb-fs",
        };
        ink.pen.path(&[class, " ", epoch_class(chip.colour)].concat(), &data.raw("Z").out);
    };
    band(ink, &arc.chip, 0.0);
    let Some(owner) = &arc.moves_to else { return };
    band(ink, owner, LIFT);
    let half_way = (from + to) / 2.0;
    if pixels >= 10.0 {
        let outwards = direction(circle.centre, circle.at(half_way, 0.0));
        ink.arrow_head("hb-fi", circle.at(half_way, LIFT - HALF - 2.5), outwards);
    }
    let (at, width) = (circle.at(half_way, LIFT), Style::MONO.width(&owner.text));
    if (1.0..=22.0).contains(&width) && pixels >= 10.0 && ink.is_free(around(at, 19.0, 19.0)) {
        token(ink, at, &Chip::outlined(&owner.text).colour(owner.colour), circle.zoom);
    }
}

fn token_radius(chip: &Chip) -> f64 {
    (Style::MONO.width(&chip.text) / 2.0 + 3.0).clamp(9.5, 14.0)
}

fn token(ink: &mut Ink, at: Point, chip: &Chip, zoom: f64) {
    let radius = token_radius(chip) * zoom;
    ink.taken.push(around(at, 2.0 * radius - 2.0, 2.0 * radius - 2.0));
    ink.cell(chip, around(at, 2.0 * radius, 2.0 * radius), radius);
    let mut shown = chip.clone();
    shown.fill = if chip.fill == Fill::Settled { chip.fill } else { Fill::Outlined };
    ink.scaled_chip_text(&shown, at, &chip.text.chars().take(3).collect::<String>(), zoom);
}

/// Spreads sorted positions, given as fractions of a turn, until neighbours are `gap` apart.
fn spread(shares: &mut [f64], gap: f64) {
    for _ in 0..SPREAD_ROUNDS {
        let mut is_settled = true;
        for index in 0..shares.len() {
            let next = (index + 1) % shares.len();
            let lack = gap - (shares[next] + f64::from(u8::from(next == 0)) - shares[index]);
            if lack > gap / 50.0 {
                shares[index] -= lack / 2.0;
                shares[next] += lack / 2.0;
                is_settled = false;
            }
        }
        if is_settled {
            return;
        }
    }
}

/// Every token has a tick at its exact position. If they are few, each also has its text, and
/// close neighbours move apart along the ring.
fn tokens(ink: &mut Ink, circle: Circle, tokens: &[(u16, Chip)]) {
    let mut named: Vec<_> = tokens.iter().filter(|(_, chip)| !chip.text.is_empty()).collect();
    named.order_by_key(|(position, _)| *position);
    let widest = named.iter().map(|(_, chip)| token_radius(chip)).fold(0.0, f64::max);
    let gap = (2.0 * widest + 2.0) * circle.zoom / (TAU * circle.radius);
    let are_few = gap * tokens.len() as f64 <= 1.0;
    for (position, chip) in tokens {
        let class = ["hb-edge hb-hair ", epoch_class(chip.colour)].concat();
        let at = |out: f64| circle.at(share(*position), out);
        ink.line(&class, at(if are_few { -HALF } else { HALF }), at(HALF + 6.0));
    }
    if are_few {
        let mut shares: Vec<f64> = named.iter().map(|(position, _)| share(*position)).collect();
        spread(&mut shares, gap);
        for (share, (_, chip)) in shares.into_iter().zip(named) {
            token(ink, circle.at(share + 1.0, 0.0), chip, circle.zoom);
        }
    }
}

fn hop(ink: &mut Ink, circle: Circle, from: f64, to: f64, chip: &Chip) {
    let (start, end) = (circle.at(from, -13.0), circle.at(to, -15.0));
    if distance(start, end) < 6.0 {
        return;
    }
    // A short hop bows inwards; a long one keeps clear of the text in the middle.
    let turn = (to - from + 1.5) % 1.0 - 0.5;
    let depth = (20.0 + turn.abs() * 2.4 * circle.radius).min(circle.radius * 0.55);
    let control = circle.at(from + turn / 2.0, -13.0 - depth);
    let (line, head) = match chip.fill {
        _ if chip.is_wrong => ("hb-arrow", "hb-fb"),
        Fill::Pending => ("hb-edge hb-dashed", "hb-fl"),
        Fill::Settled => ("hb-edge hb-marked", "hb-fl"),
        _ => ("hb-edge", "hb-fl"),
    };
    let is_ink = chip.colour == 0 && chip.fill == Fill::Settled;
    let mut data = Pen::default();
    data.raw("M").point(start).raw("Q").point(control).raw(" ").point(end);
    ink.pen.open("g", if is_ink { "hb-ei" } else { epoch_class(chip.colour) }).raw(">");
    ink.pen.path(line, &data.out);
    ink.arrow_head(head, end, direction(control, end));
    ink.pen.raw("</g>");
    let at = middle(middle(start, end), control);
    if !chip.text.is_empty() && distance(at, circle.centre) < circle.radius - 30.0 {
        plate(ink, &[(Style::NOTE, &chip.text)], &[at]);
    }
}

/// Draws a key as a dot inside the ring, with its text further in.
fn key(ink: &mut Ink, circle: Circle, share: f64, name: &Chip, note: &str) {
    let dot = circle.at(share, -HALF - 12.0);
    let colour = if name.colour == 0 { "hb-ei" } else { epoch_class(name.colour) };
    ink.line("hb-mark", dot, circle.at(share, -HALF));
    ink.pen.circle(&[if name.is_wrong { "hb-fb " } else { "hb-ff " }, colour].concat(), dot, 4.0);
    ink.taken.push(around(dot, 10.0, 10.0));
    ink.chips.push((name.clone(), around(dot, 10.0, 10.0)));
    let style = if name.is_wrong { Style::MONO.coloured("hb-fb") } else { Style::MONO };
    let inwards = direction(dot, circle.centre);
    let lines = [(style.scaled(circle.zoom), &*name.text), (Style::NOTE.scaled(circle.zoom), note)];
    for count in (1..=if note.is_empty() { 1 } else { 2 }).rev() {
        let half =
            lines[..count].iter().map(|(it, text)| it.width(text) / 2.0 + 2.0).fold(0.0, f64::max);
        let is_inside = |&(x, y): &Point| {
            let corner = (
                (x - circle.centre.0).abs() + half,
                (y - circle.centre.1).abs() + 7.0 * count as f64,
            );
            distance(corner, (0.0, 0.0)) < circle.radius - HALF
        };
        let deeper = (2..16).map(|step| moved(dot, inwards, f64::from(step) * 6.0));
        let centres = deeper.flat_map(|(x, y)| [(x, y), (x, y - 16.0), (x, y + 16.0)]);
        if plate(ink, &lines[..count], &centres.filter(is_inside).collect::<Vec<_>>()).is_some() {
            return;
        }
    }
}
