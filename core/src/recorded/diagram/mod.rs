//! The protocol's diagram in a recording, stored as the changes from one event to the next.
//!
//! The tables here list every type that a diagram is made of. To record a new one, add its line.
//! [`diff`] and [`edit`] see all of them through the one trait in [`part`], so they are compiled
//! once.
#![cfg_attr(not(feature = "serde"), allow(dead_code))]

mod diff;
mod edit;
mod part;

#[cfg(feature = "serde")]
pub(super) use diff::{Json, diff};
pub(super) use edit::DiagramEdit;

use crate::diagram::figure::{
    Bracket, Connector, Direction, Element, ElementKind, EndedMessage, Figure, Note, Scale, Side,
};
use crate::diagram::{
    Arrangement, Arrow, Bar, Bars, CauseArrow, CauseSpan, CauseStep, Causes, Chip, Diagram, Edge,
    Fill, Flow, Gauge, Graph, KeyRing, Lane, Lanes, Look, MapCall, MapCard, MapTally, Panel, Plot,
    Point, Queue, Queues, RingArc, Row, Scatter, ScatterBand, ScatterDot, Series, ServiceMap, Span,
    Stall, StallPart, StallRow, Table, TraceSpan, Waterfall,
};
use crate::view::Votes;
use part::{Part, Schema, Typed, keywords, structs, variants};

keywords! {
    Arrangement: Logs Ring Tiers Pairs SpaceTime Columns KeyRing;
    Fill: Plain Pending Outlined Held Settled Faulty;
    ElementKind: Group Frame Strip Tree Ring Sequence Cell Text Node Marker Switch Meter Panel;
    Direction: Column Row Flow Across;
    Scale: Small Normal Large;
    Side: Below Above Right;
}

// Lanes without a lane are not drawn, so neither is a panel of an unknown kind.
variants! {
    Panel = { Panel::Lanes(Lanes::default()) }:
        Table Lanes Graph Gauge Plot Queues Bars KeyRing Waterfall Scatter;
}

structs! {
    Diagram: arrangement links columns flows hides_messages looks panels legend window messages
        kinds delay_us end_us figure figures names icons highlights map causes;
    Causes: steps lanes arrows spans remark stall;
    Stall: time_us parts;
    StallPart: heading rows;
    StallRow: when who what;
    CauseStep: time_us event node text under necessary_line;
    CauseArrow: from to label is_lost;
    CauseSpan: node places chip;
    ServiceMap: cards calls regions violation is_violation_traced region_titles;
    MapCard: part title kind fault reading backlog busy_percent instances controller region
        is_replica is_detached place tallies;
    MapTally: name count stock is_wrong;
    MapCall: from to noun rate retry_rate trouble;
    Figure: name parts arrows notes brackets hidden quiet linger ended shows_quiet;
    Element: depth kind name chip title subtitle node direction scale side count spacing width
        is_struck is_marked is_round is_optional grows is_flush keeps_order shows_timer;
    Connector: name from to label weight is_line is_mutual is_straight carries kinds;
    Note: at title text is_wrong;
    Bracket: from to label;
    EndedMessage: from to kind label time_us is_lost;
    Look: node value status note is_store is_aside is_hidden;
    Chip: text colour fill is_wrong;
    Table: title subtitle columns rows placeholder wide_rows;
    Row: label cells note is_highlighted is_bracketed quorum is_quorum_pending votes rule_after;
    Votes = { Votes { have: 0, need: 0, of: 0 } }: have need of;
    Lanes: title subtitle lanes kinds arrows bands;
    Lane: label note nodes spans points faults;
    Span: from_us to_us chip;
    Point: time_us dot labels;
    Arrow: from to chip lost_us;
    Graph: title subtitle vertices edges;
    Edge: from to label is_marked;
    Gauge: title subtitle parts total summary;
    Plot: title subtitle series rules is_duration bands;
    Series: label samples gap_us;
    Flow: from to per_second chip;
    Queues: title subtitle queues;
    Queue: label note waiting capacity workers;
    Bars: title subtitle bars rule;
    Bar: label value outline chip;
    KeyRing: title subtitle arcs tokens keys hops centre;
    RingArc: from to chip moves_to;
    Waterfall: title subtitle spans;
    TraceSpan: label depth from_us to_us chip;
    Scatter: title subtitle across up diagonal bands lines dots;
    ScatterBand: name from_us to_us heading boxes;
    ScatterDot: name event_us arrival_us chip is_struck;
}

/// A larger diagram is not drawn, because placing its labels takes quadratic time.
const WEIGHT_MAX: usize = 40_000;
/// Nor is one with a longer list than this, which also bounds the cost of a step.
const ITEMS_MAX: usize = 4_000;
/// Nor is one that outlines more columns of a row than this.
const QUORUM_MAX: usize = 128;

/// Whether a diagram from a file is small enough to draw.
pub(super) fn is_drawable(diagram: &Diagram) -> bool {
    let is_small = |panel: &Panel| match panel {
        Panel::Table(table) => table.rows.iter().all(|row| row.quorum.len() <= QUORUM_MAX),
        _ => true,
    };
    weight(Diagram::SCHEMA, diagram) <= WEIGHT_MAX && diagram.panels.iter().all(is_small)
}

/// Roughly how many things a part has to draw. It stops counting just above [`WEIGHT_MAX`].
fn weight(schema: &Schema, part: &dyn Part) -> usize {
    let own = match schema {
        Schema::Text => return part.text().len() / 32,
        Schema::Optional(_) => return 0,
        Schema::List(_) if part.len() > ITEMS_MAX => return WEIGHT_MAX + 1,
        Schema::List(_) => part.len(),
        Schema::Variants(variants) => {
            let index = part.number() as usize;
            return part.child(index).map_or_default(|content| weight(variants[index].1, content));
        }
        _ => 0,
    };
    let children = part.children().enumerate();
    let weights = children.map(|(index, child)| weight(schema.child(index), child));
    weights.fold(own, |sum, weight| (sum + weight).min(WEIGHT_MAX + 1))
}
