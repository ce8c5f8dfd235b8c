//! Draws a histogram of event counts along each lane, when events are too dense to draw one by one.

use super::Shape;
use super::scene::Scene;
use crate::pen::Pen;
use alloc::vec;
use libm::log1p;

/// The width of a histogram bin, in px.
const STEP: f64 = 2.0;

/// Draws the histograms for the visible time range.
pub(super) fn write(pen: &mut Pen, scene: &Scene) {
    let (first, beyond) = scene.between(scene.window.from_us, scene.to_us());
    let steps = ((scene.end() - scene.begin()) / STEP) as usize + 1;
    let seen = scene.lanes().count();
    let mut counts = vec![0_u32; steps * seen];
    for event in &scene.events[first..beyond] {
        let node = event.node.index();
        if node >= scene.names.len() || matches!(scene.shape(event), Shape::None | Shape::Lost) {
            continue;
        }
        let step = ((scene.along(event.time_us) - scene.begin()) / STEP) as usize;
        let lane = scene.lane_of(node);
        if lane < seen && step < steps {
            counts[lane * steps + step] += 1;
        }
    }
    // The scale is logarithmic, and a bin with six times the mean count gets the full height.
    let even = (beyond - first) as f64 / steps as f64 / seen.max(1) as f64;
    let most = log1p((even * 6.0).max(4.0));
    for (lane, band) in counts.chunks(steps).enumerate() {
        let y = scene.across(lane);
        pen.open("path", "hb-f3 hb-band").raw(" d=\"");
        for (step, &count) in band.iter().enumerate().filter(|(_, count)| **count > 0) {
            let height = (log1p(f64::from(count)) / most * scene.pitch() * 0.8).max(2.0);
            pen.raw("M").point((scene.begin() + step as f64 * STEP, y - height / 2.0));
            pen.raw("h").num(STEP).raw("v").num(height).raw("h").num(-STEP).raw("z");
        }
        pen.raw("\"/>");
    }
}
