//! Messages in a figure. A labelled one is an arrow along its whole path, on which a dot travels,
//! and it stays for a moment after it has arrived. Any other is only the dot.

use super::arrows::{Stroke, draw_path};
use super::geometry::Path;
use super::router::{Request, Route, route, straight};
use super::scene::Scene;
use super::words::{colour_class, draw_label, label_size};
use crate::diagram::ink::{Ink, centre};
use crate::place::Area;
use crate::plane::Point;
use crate::view::{Flight, MessageView};
use crate::{moving, signs};
use alloc::format;
use alloc::vec::Vec;
use happens_before_sim::diagram::figure::EndedMessage;
use happens_before_sim::diagram::{Chip, Fill};

/// With more labelled messages than this, a label that several of them have is written once.
const REPEATS_MAX: usize = 5;
/// On an arrow of the figure, a label of no more letters than this travels with its message, so that
/// the order of the messages can be seen.
const RIDING_LABEL_MAX: usize = 4;
/// Beyond this many arrows, messages are dots, and beyond this many dots they fly straight.
const ARROWS_MAX: usize = 28;
const ROUTED_DOTS_MAX: usize = 12;
const DOTS_MAX: usize = 400;
/// Messages that have arrived stay only while there are no more than this many in all.
const LINGERING_MAX: usize = 6;
/// A lost message stays for at least this many typical delays.
const LOST_DELAYS: u64 = 6;

#[derive(Clone, Copy, PartialEq)]
pub enum Stage {
    /// This share of the way is done.
    Flying(f64),
    Arrived,
    Lost,
}

pub struct Message<'a> {
    /// A message that is still in flight, and so can be clicked.
    pub flight: Option<&'a MessageView>,
    pub ends: [u16; 2],
    pub stage: Stage,
    pub label: Option<Chip>,
    path: Path,
    place: Option<Area>,
    /// The label of the figure's arrow that it travels along.
    carriers_label: Option<Area>,
    /// It has an arrow of its own.
    is_arrow: bool,
}

impl Message<'_> {
    fn dot(&self) -> Point {
        let share = if let Stage::Flying(share) = self.stage { share } else { 0.72 };
        self.path.at(self.path.length() * share).0
    }

    /// Where to click it: its dot, and two corners of its label.
    pub fn target(&self) -> [Point; 3] {
        let dot = self.dot();
        self.place.or(self.carriers_label).map_or([dot; 3], |[l, t, r, b]| [dot, (l, t), (r, b)])
    }

    pub fn red_label(&self) -> Option<Area> {
        self.place.filter(|_| self.label.as_ref().is_some_and(|label| label.is_wrong))
    }
}

/// A message that is to be drawn.
struct Wanted<'a> {
    flight: Option<&'a MessageView>,
    ends: [u16; 2],
    kind: u8,
    stage: Stage,
    label: Option<&'a Chip>,
}

impl<'a> Scene<'a> {
    fn wanted_messages(&self) -> Vec<Wanted<'a>> {
        let (view, diagram, figure) = (self.view, self.diagram, &self.diagram.figure);
        let flying = view.messages.iter().filter(|it| moving::flies(it, view.time_us));
        let flying = flying.take(DOTS_MAX).map(|message| {
            let label = diagram.messages.iter().find(|(send, _)| *send == message.id);
            let label =
                label.map(|(_, label)| label).filter(|_| !figure.quiet.contains(&message.kind));
            let most = if message.flight == Flight::Waits { 0.9 } else { 1.0 };
            let stage = Stage::Flying(moving::progress(message, view.time_us).min(most));
            Wanted {
                flight: Some(message),
                ends: [message.from, message.to],
                kind: message.kind,
                stage,
                label,
            }
        });
        let mut wanted: Vec<Wanted> = flying.collect();
        let is_recent = |it: &&EndedMessage| {
            let delays = if it.is_lost { figure.linger.max(LOST_DELAYS) } else { figure.linger };
            view.time_us.saturating_sub(it.time_us) < delays.saturating_mul(diagram.delay_us.max(1))
                && !figure.quiet.contains(&it.kind)
        };
        for ended in figure.ended.iter().rev().filter(is_recent) {
            let labelled = || wanted.iter().filter(|it| it.label.is_some());
            let ends = [ended.from, ended.to];
            if labelled().count() < LINGERING_MAX
                && labelled()
                    .all(|it| it.ends != ends || ended.is_lost && it.label != Some(&ended.label))
            {
                let stage = if ended.is_lost { Stage::Lost } else { Stage::Arrived };
                wanted.push(Wanted {
                    flight: None,
                    ends,
                    kind: ended.kind,
                    stage,
                    label: Some(&ended.label),
                });
            }
        }
        wanted
    }

    pub(super) fn route_messages(&mut self) {
        if !self.diagram.shows_messages() {
            return;
        }
        let wanted = self.wanted_messages();
        let labelled = wanted.iter().filter(|it| it.label.is_some()).count();
        let mut written: Vec<&Chip> = Vec::new();
        for Wanted { flight, ends, kind, stage, label } in wanted.iter().map(|it| Wanted { ..*it })
        {
            if let Some(message) = self.on_lanes(flight, ends) {
                self.messages.extend(message);
                continue;
            }
            let [Some(from), Some(to)] = ends.map(|node| self.port_of(node.into())) else {
                continue;
            };
            if from.core == to.core {
                continue;
            }
            let label = label.filter(|_| labelled <= ARROWS_MAX);
            let carrier = self.arrows.iter().find(|arrow| {
                let (carries, kinds) = (&arrow.connector.carries, &arrow.connector.kinds);
                carries.contains(&ends.into()) && (kinds.is_empty() || kinds.contains(&kind))
            });
            let rides = carrier.is_some()
                && label.is_some_and(|label| label.text.chars().count() <= RIDING_LABEL_MAX);
            let is_new = |label: &&Chip| {
                labelled <= REPEATS_MAX && stage != Stage::Lost
                    || rides
                    || label.is_wrong
                    || !written.contains(label)
            };
            let is_named = carrier
                .is_some_and(|it| !it.connector.label.text.is_empty() || it.connector.is_straight);
            let pill = label.filter(is_new).filter(|_| !is_named).map(|label| {
                let mut pill = label.clone();
                pill.fill = if pill.fill == Fill::Plain { Fill::Outlined } else { pill.fill };
                pill
            });
            let size = pill.as_ref().map_or([0.0; 2], |pill| label_size(self.arranged.level, pill));
            // A message joins one that is on the same link, so that a link never has two arrows.
            let before = self.messages.iter().find(|it| it.ends == ends && it.is_arrow);
            let shared = carrier.map(|it| &it.route.path).or(before.map(|it| &it.path));
            let is_arrow = shared.is_none() && label.is_some();
            let Route { path, label: place } = match shared {
                Some(path) => {
                    let place = pill.as_ref().and_then(|_| {
                        let riding = match stage {
                            Stage::Flying(share) if rides => self.space.riding(path, size, share),
                            _ => None,
                        };
                        riding.or_else(|| self.space.on_path(path, size))
                    });
                    Route { path: path.clone(), label: place.map(|(area, _)| area) }
                }
                None if label.is_none() && wanted.len() > ROUTED_DOTS_MAX => {
                    Route { path: straight([from, to], 6.0), label: None }
                }
                None => {
                    // A request and its reply keep to different sides.
                    let side = if ends[0] > ends[1] { -1.0 } else { 1.0 };
                    let offset = [side * (size[1] / 2.0 + 3.0).max(8.0), side * 16.0];
                    route(
                        &self.tree,
                        &self.space,
                        &Request { ports: [from, to], label: size, offset },
                    )
                }
            };
            let is_lost = flight.map_or(stage == Stage::Lost, |it| it.flight == Flight::Lost);
            let (path, place) = match self.before_wall(ends, &path).filter(|_| is_lost) {
                Some(cut) => {
                    let before = pill.as_ref().and_then(|_| self.space.on_path(&cut, size));
                    (cut, before.map(|(area, _)| area).or(place))
                }
                None => (path, place),
            };
            if is_arrow {
                self.space.add_path(&path);
            }
            match (place, label.filter(|_| pill.is_some())) {
                (Some(area), Some(label)) => {
                    self.space.add_label(area);
                    written.push(label);
                }
                (None, Some(label)) if is_arrow && flight.is_some() && labelled <= REPEATS_MAX => {
                    self.problems.push(format!("The message “{}” has no room.", label.text));
                }
                _ => {}
            }
            let label = pill.or(label.cloned());
            let carriers_label = carrier.and_then(|it| it.route.label);
            self.messages.push(Message {
                flight,
                ends,
                stage,
                label,
                path,
                place,
                carriers_label,
                is_arrow,
            });
        }
    }

    /// If both nodes only head lanes, those draw the message. It is then only a dot to click.
    fn on_lanes(
        &self,
        flight: Option<&'a MessageView>,
        ends: [u16; 2],
    ) -> Option<Option<Message<'a>>> {
        let [from, to] =
            ends.map(|node| self.heads.iter().find(|head| head.node == usize::from(node)));
        let (from, to) = from.zip(to).filter(|(from, to)| from.panel == to.panel)?;
        Some(flight.map(|flight| {
            let (axis, now_us) = (from.axis, self.view.time_us);
            let most = if flight.flight == Flight::Arrives { 1.0 } else { 0.9 };
            let share = moving::progress(flight, now_us).min(most);
            let (start, end) = (centre(from.core).1, centre(to.core).1);
            let at = (axis.clamped(now_us), start + (end - start) * share);
            let (path, stage) = (Path(alloc::vec![at, at]), Stage::Flying(share));
            Message {
                flight: Some(flight),
                ends,
                stage,
                label: None,
                path,
                place: None,
                carriers_label: None,
                is_arrow: false,
            }
        }))
    }

    pub(super) fn draw_message_paths(&self, ink: &mut Ink) {
        for message in &self.messages {
            let colour = message.label.as_ref().map_or("hb-e0", colour_class);
            let (path, length) = (&message.path, message.path.length());
            let stroke = |width, class, has_head| Stroke { width, class, heads: [false, has_head] };
            match message.stage {
                _ if !message.is_arrow => {}
                Stage::Flying(share) => {
                    draw_path(ink, path, colour, stroke(1.6, " hb-dashed", true));
                    let done = (length * share).min(length - 8.0);
                    draw_path(ink, &path.piece(0.0, done), colour, stroke(2.2, "", false));
                }
                Stage::Arrived => draw_path(ink, path, colour, stroke(1.4, "", true)),
                Stage::Lost => draw_path(ink, path, colour, stroke(1.4, " hb-dotted", false)),
            }
            if let Some(flight) = message.flight {
                let radius = if message.label.is_some() { 5.0 } else { 3.5 };
                ink.pen.circle(&["hb-fl ", colour].concat(), message.dot(), radius);
                if flight.flight == Flight::Held {
                    let (x, y) = message.dot();
                    signs::write(&mut ink.pen, signs::HELD, (x + 11.0, y - 11.0), 0.7, 0);
                }
            }
        }
    }

    pub(super) fn draw_message_labels(&self, ink: &mut Ink) {
        for message in &self.messages {
            if let Some((label, area)) = message.label.as_ref().zip(message.place) {
                draw_label(ink, self.arranged.level, label, area);
            }
            if message.stage == Stage::Lost {
                let at = message.path.at(message.path.length() - 9.0).0;
                ink.pen.open("g", "hb-ei").raw(">");
                signs::write(&mut ink.pen, signs::LOST, at, 1.0, 0);
                ink.pen.raw("</g>");
            }
        }
    }
}
