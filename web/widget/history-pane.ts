// What the clients saw, as a picture: a row for each, a bar for each operation from its request to
// its answer. Bars that overlap happened at the same time; the order of others is given.

import { html, render, svg } from "lit/html.js";
import type { TemplateResult } from "lit/html.js";
import * as texts from "#texts";
import type { OperationView } from "../engine/interface.js";
import { clockText } from "../shared/format.js";
import STYLE from "./history-pane.css?inline";
import { wordsWidth, wordsX } from "./bar-words.js";
import type { Pane, PaneHost } from "./pane.js";
import { adopt } from "./sheets.js";

/** A bar of median length. */
const BAR_PX = 112;
const ROW_PX = 32;
const SHORTEST_PX = 3;
/** The picture is never longer: what lies before is left out. */
const LONGEST_PX = 20_000;

/** Opens the picture in a box. */
export function openPane(host: PaneHost, box: HTMLElement): Pane {
  adopt(host.root, STYLE);
  let usPerPx = 1000;
  const look = (): void => {
    const operations = host.session?.read((engine) => engine.operations()) ?? [];
    const nowUs = host.clock?.now ?? 0;
    const medianUs = median(
      operations.map(({ invoked, returned }) => (returned ?? nowUs) - invoked),
    );
    // Once there is something to go by, the picture keeps its measure.
    if (operations.length < 8 && medianUs > 0) usPerPx = medianUs / BAR_PX;
    render(template(operations, nowUs, usPerPx), box);
    const way = box.querySelector(".ways");
    // Now is at the right end, unless somebody looks at something else.
    if (way && !way.matches(":hover, :focus")) way.scrollLeft = way.scrollWidth;
  };
  return {
    take: () => undefined,
    look,
    draw: () => undefined,
    close: () => render("", box),
  };
}

function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[values.length >> 1] ?? 0;
}

function template(
  operations: readonly OperationView[],
  nowUs: number,
  usPerPx: number,
): TemplateResult {
  if (operations.length === 0) return html`<p class="nothing">${texts.nothingAskedYet}</p>`;
  const clients = [...new Set(operations.map(({ client }) => client))].toSorted();
  const beginUs = Math.max(operations[0]?.invoked ?? 0, nowUs - LONGEST_PX * usPerPx);
  const height = clients.length * ROW_PX;
  // From the last to the first: each knows how much room the next one of its client leaves.
  const free = new Map<string, number>();
  let width = (nowUs - beginUs) / usPerPx;
  const bars = operations.toReversed().map((operation) => {
    const x = (operation.invoked - beginUs) / usPerPx;
    const long = Math.max(
      SHORTEST_PX,
      ((operation.returned ?? nowUs) - operation.invoked) / usPerPx,
    );
    const words = wordsX(wordsOf(operation), long, (free.get(operation.client) ?? Infinity) - x);
    free.set(operation.client, x);
    if (words !== undefined) width = Math.max(width, x + words + wordsWidth(wordsOf(operation)));
    const y = clients.indexOf(operation.client) * ROW_PX + 4;
    return x + long < 0 ? "" : bar(operation, [x, y], long, words);
  });
  return html`<div class="clients">
    <div aria-hidden="true">${clients.map((client) => html`<p>${client}</p>`)}</div>
    <div class="ways" tabindex="0" role="group" aria-label=${texts.whatTheClientsSaw}>
      <svg width=${Math.ceil(width) + 8} height=${height} role="list">${bars.toReversed()}</svg>
    </div>
  </div>`;
}

function wordsOf({ request, answer, state }: OperationView): string {
  return `${request} → ${state === "ok" ? answer : state}`;
}

/** An operation; what has no answer is open at its right. */
function bar(
  operation: OperationView,
  [x, y]: readonly [number, number],
  width: number,
  wordsAt: number | undefined,
): TemplateResult {
  const { client, invoked, returned, state } = operation;
  const until = returned === undefined ? "" : `, ${clockText(invoked)} to ${clockText(returned)}`;
  const words = `${client}: ${wordsOf(operation)}${until}`;
  return svg`<svg x=${x} y=${y} width=${width} height="24" role="listitem" aria-label=${words}>
    <title>${words}</title>
    <rect class=${state === "ok" ? "ok" : "open"} x="1" y="1" width=${Math.max(1, width - 2)} height="22" rx="4" />
    ${wordsAt === undefined ? "" : svg`<text x=${wordsAt} y="16.5">${wordsOf(operation)}</text>`}
  </svg>`;
}
