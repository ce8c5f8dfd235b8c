//! Draws the link settings of a random scenario.

use super::{Shape, distinct_pair, server};
use crate::draw::Purpose;
use crate::language::*;
use crate::rng::Rng;
use alloc::vec::Vec;

pub(super) fn random_latency(rng: &mut Rng, unit_us: u64) -> Range {
    // From a steady network to one where a message overtakes a dozen others.
    let (low, high) = *rng.pick(&[(80, 120), (50, 150), (30, 200), (10, 400), (5, 1_000)]);
    Range { low: unit_us * low / 100, high: unit_us * high / 100 }
}

pub(super) fn network(link: Option<Link>, setting: LinkSetting) -> Kind {
    Kind::Network { link, setting }
}

/// Adds rates of loss and duplication, and sometimes one link with settings of its own.
pub(super) fn add_link_rates(rng: &mut Rng, nodes: u64, unit_us: u64, kinds: &mut Vec<Kind>) {
    if rng.percent(60) {
        let ppm = rng.small(150_000) as u32;
        kinds.push(network(None, LinkSetting::Loss(ppm)));
    }
    if rng.percent(50) {
        let ppm = rng.small(100_000) as u32;
        kinds.push(network(None, LinkSetting::Duplicate(ppm)));
    }
    if nodes < 2 || rng.percent(70) {
        return;
    }
    let (a, b) = distinct_pair(rng, nodes);
    let link = Some(Link::new(server(a), server(b)));
    kinds.push(network(
        link.clone(),
        LinkSetting::Latency(random_latency(rng, 2 * unit_us), Spread::Uniform),
    ));
    let ppm = rng.small(300_000) as u32;
    kinds.push(network(link.clone(), LinkSetting::Loss(ppm)));
    let ppm = rng.small(300_000) as u32;
    kinds.push(network(link.clone(), LinkSetting::Duplicate(ppm)));
}

/// In some runs, changes the latency distribution and adds reordering, FIFO delivery or a bandwidth
/// limit.
pub(super) fn add_link_settings(seed: u64, shape: &Shape, kinds: &mut Vec<Kind>) {
    let mut rng = Rng::new(seed, Purpose::Generate, 8);
    if rng.percent(60) {
        return;
    }
    let spread = *rng.pick(&[Spread::Uniform, Spread::Normal, Spread::Heavy]);
    for kind in kinds.iter_mut() {
        if let Kind::Network { setting: LinkSetting::Latency(_, distribution), .. } = kind {
            *distribution = spread;
        }
    }
    if rng.percent(50) {
        kinds.push(network(None, LinkSetting::Reorder(rng.small(200_000) as u32)));
    }
    if rng.percent(30) {
        kinds.push(network(None, LinkSetting::Fifo(true)));
    }
    if rng.percent(30) {
        // At the lowest bandwidth, sending 100 bytes takes about as long as the mean latency.
        let bandwidth_min = 100 * 1_000_000 / shape.latency_us.max(1);
        kinds.push(network(None, LinkSetting::Bandwidth(bandwidth_min * rng.between(1, 20) + 1)));
    }
}
