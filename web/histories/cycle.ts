// Templates that draw a dependency cycle of transactions. The reason for the selected edge appears
// below the drawing.

import * as texts from "#texts";
import { html, nothing, svg } from "lit";
import type { SVGTemplateResult, TemplateResult } from "lit";
import type { Cycle } from "./interface.js";
import { sentence } from "./words.js";

/** Longer cycles are not drawn, because they would be illegible at this size. */
const DRAWN_MAX = 6;

const WIDTH = 356;
const HEIGHT = 216;
const MIDDLE = { x: WIDTH / 2, y: HEIGHT / 2 };
/** The radii of the ellipse of transactions. `BEND` scales them for the arrows' control points. */
const RADIUS = { x: 128, y: 72 };
const BEND = 1.34;
/** The gap between the centre of a transaction and the ends of its arrows. */
const ARROW_GAP = 21;
const HEAD = 8;
/** The approximate width of one character of a name. */
const LETTER = 8.5;

/** The current selection, and the callbacks that change it. */
export interface CycleHost {
  /** The index of the selected cycle. */
  readonly cycle: number;
  /** The index of the selected edge. */
  readonly edge: number;
  chooseCycle(cycle: number): void;
  chooseEdge(edge: number): void;
}

interface Point {
  readonly x: number;
  readonly y: number;
}

/** Shows the selected cycle, with buttons for switching to the others. */
export function cycleTemplate(
  host: CycleHost,
  cycles: readonly Cycle[],
): TemplateResult | typeof nothing {
  const cycle = cycles[host.cycle];
  if (cycle === undefined || cycle.transactions.length > DRAWN_MAX) return nothing;
  const at = cycle.transactions[host.edge];
  return html`<section class="part" aria-label=${texts.cycleHeading}>
    <h3>${texts.eachBeforeTheNext(texts.withCommonName(cycle.anomaly))}</h3>
    ${
      cycles.length > 1
        ? html`<div class="views" role="group" aria-label=${texts.cyclesHeading}>
            ${cycles.map(
              ({ anomaly }, k) =>
                html`<button aria-pressed=${k === host.cycle} @click=${() => host.chooseCycle(k)}>
                  ${anomaly}
                </button>`,
            )}
          </div>`
        : nothing
    }
    <svg
      class="cycle"
      viewBox="0 0 ${WIDTH} ${HEIGHT}"
      role="group"
      aria-label=${texts.dependencies}
    >
      ${cycle.transactions.map((_, k) => arrow(host, cycle, k))}
      ${cycle.transactions.map(({ name }, k) => {
        const { x, y } = pointOnEllipse(k, cycle.transactions.length);
        const wide = Math.max(34, 12 + LETTER * name.length);
        return svg`<g aria-hidden="true"><rect x=${x - wide / 2} y=${y - 13} width=${wide} height="26" rx="5" />
          <text x=${x} y=${y + 5}>${name}</text></g>`;
      })}
    </svg>
    ${
      at === undefined
        ? nothing
        : html`<p class="because">${sentence(at.reason)}</p>
            <p class="mono dim">${at.name}: ${at.operations}</p>`
    }
  </section>`;
}

/** Draws the edge from transaction `k` to the next, labelled with its dependency type. */
function arrow(host: CycleHost, { transactions }: Cycle, k: number): SVGTemplateResult {
  const count = transactions.length;
  const bend = pointOnEllipse(k + 0.5, count, BEND);
  const from = towards(pointOnEllipse(k, count), bend, ARROW_GAP);
  const tip = towards(pointOnEllipse(k + 1, count), bend, ARROW_GAP);
  const neck = towards(tip, bend, HEAD);
  const [sideX, sideY] = [(neck.y - tip.y) / 2, (tip.x - neck.x) / 2];
  const middle = {
    x: (from.x + 2 * bend.x + tip.x) / 4,
    y: (from.y + 2 * bend.y + tip.y) / 4,
  };
  const { edge = "", reason = "" } = transactions[k] ?? {};
  return svg`<g
    class="edge"
    role="button"
    tabindex="0"
    aria-pressed=${k === host.edge}
    aria-label="${edge}: ${reason}"
    @focus=${() => host.chooseEdge(k)}
    @pointerenter=${() => host.chooseEdge(k)}
    @click=${() => host.chooseEdge(k)}
  >
    <path class="near" d="M${from.x} ${from.y}Q${bend.x} ${bend.y} ${neck.x} ${neck.y}" />
    <path class="line-of" d="M${from.x} ${from.y}Q${bend.x} ${bend.y} ${neck.x} ${neck.y}" />
    <path
      class="tip"
      d="M${tip.x} ${tip.y}L${neck.x + sideX} ${neck.y + sideY}L${neck.x - sideX} ${neck.y - sideY}Z"
    />
    <text x=${middle.x} y=${middle.y + 4}>${edge}</text>
  </g>`;
}

/** The `k`-th of `count` points on the ellipse, starting at the left. `out` scales the radii. */
function pointOnEllipse(k: number, count: number, out = 1): Point {
  const angle = Math.PI + (2 * Math.PI * k) / count;
  return {
    x: MIDDLE.x + RADIUS.x * out * Math.cos(angle),
    y: MIDDLE.y + RADIUS.y * out * Math.sin(angle),
  };
}

function towards(from: Point, to: Point, distance: number): Point {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  return {
    x: from.x + ((to.x - from.x) * distance) / length,
    y: from.y + ((to.y - from.y) * distance) / length,
  };
}
