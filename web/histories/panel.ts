// Templates for the side panel: the current operation, the explanation of a violation, the keys,
// the faults, the assumptions, and a list of all operations.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import * as icons from "../shared/icons.js";
import { countText } from "../shared/quantities.js";
import { cycleTemplate } from "./cycle.js";
import type { CycleHost } from "./cycle.js";
import type { Look, Order, Picture } from "./interface.js";
import { readingTemplate } from "./reading.js";
import type { ReadingHost } from "./reading.js";
import { Fate, NONE } from "./rows.js";
import type { Rows } from "./rows.js";
import { keysInOrder } from "./scene.js";
import { capital, keyVerdictText, refusalOf, sentence, sourceText, timeText } from "./words.js";

/** The maximum numbers of keys and faults listed, and the number of operations per page. */
const KEYS_SHOWN = 200;
const FAULTS_SHOWN = 60;
const LIST_PAGE = 100;
/** The maximum number of explanation lines shown. */
const REASONS_SHOWN = 40;

/** The state that the panel shows, and the callbacks for its controls. */
export interface PanelHost extends ReadingHost, CycleHost {
  readonly picture: Picture;
  readonly rows: Rows;
  /** The row of the selected or hovered operation, or `NONE`. */
  readonly row: number;
  readonly pinned: boolean;
  readonly look: Look | undefined;
  readonly key: number | undefined;
  /** The index of the order on display, among those that end at the violation. */
  readonly order: number;
  /** The rows of the selected key, in the order on display. */
  readonly taken: ArrayLike<number>;
  readonly listOpen: boolean;
  /** Whether this is the history of the player's current run. */
  readonly ofRun: boolean;
  readonly page: number;
  choose(row: number): void;
  chooseKey(key: number | undefined): void;
  chooseOrder(order: number): void;
  openList(open: boolean): void;
  turn(page: number): void;
  /** Returns to the run and shows the messages of an operation. */
  toRun(row: number): void;
}

export function panelTemplate(host: PanelHost): TemplateResult {
  return html`${operationTemplate(host)}${whyTemplate(host)}${keysTemplate(host)}
  ${faultsTemplate(host)}${assumedTemplate(host)}${host.ofRun ? nothing : readingTemplate(host)}
  ${listTemplate(host)}`;
}

function operationTemplate(host: PanelHost): TemplateResult {
  const { picture, rows, row, look } = host;
  if (row === NONE)
    return html`<section class="part operation">
      <h3>${texts.anOperation}</h3>
      <p class="dim">${texts.pointAtABar}</p>
    </section>`;
  const refusal = refusalOf(picture.bad, host.order, row);
  const first = picture.bad?.operation === row;
  return html`<section class="part operation">
    <h3 class="mono">${look?.asked ?? rows.label(row)}</h3>
    <dl class="fields">
      <dt>${texts.result}</dt>
      <dd class="mono">${resultText(host)}</dd>
      ${field(texts.processOf, picture.processes[rows.process[row] ?? 0])}
      ${field(texts.sourceOf, sourceText(picture, rows, row))}
      ${field(texts.calledAt, timeText(rows.time[row]))}${field(texts.stateBefore, look?.before)}${field(texts.stateAfter, look?.after)}
      ${look?.place ? field(texts.placeInOrder, texts.countOf(look.place, look.order.length)) : nothing}
    </dl>
    ${
      first
        ? html`<p class="red">${icons.octagon}<span>${texts.firstUnexplained}</span></p>`
        : nothing
    }
    ${refusal === undefined ? nothing : html`<p class="red"><span>${sentence(refusal)}</span></p>`}
    ${
      host.ofRun
        ? html`<div>
            <button class="button" @click=${() => host.toRun(row)}>${texts.showItsMessages}</button>
          </div>`
        : nothing
    }
    ${
      look?.place === null && refusal === undefined
        ? html`<p class="dim">${texts.noKnownOrderTakesIt}</p>`
        : nothing
    }
  </section>`;
}

function resultText({ rows, row, look }: PanelHost): string {
  const fate = rows.fate[row];
  if (fate === Fate.Failed) return texts.failedNeverHappened;
  if (fate === Fate.Open) return texts.neverReturned;
  return look?.answered ?? texts.returned;
}

function field(name: string, value: string | null | undefined): TemplateResult | typeof nothing {
  if (value === null || value === undefined) return nothing;
  return html`<dt>${name}</dt>
    <dd class="mono">${value}</dd>`;
}

function whyTemplate(host: PanelHost): TemplateResult | typeof nothing {
  const { bad, report } = host.picture;
  const order = bad?.orders[host.order];
  if (bad === null || order === undefined)
    return html`${cycleTemplate(host, report.cycles)}${reasonsTemplate(report.explanation)}`;
  return html`<section class="part why" aria-label=${texts.whyHeading}>
    <h3>${texts.whyNoOrderGoesFurther}</h3>
    ${
      bad.orders.length > 1
        ? html`<div class="views" role="group" aria-label=${texts.furthestOrders}>
            ${bad.orders.map(
              (_, k) =>
                html`<button
                  aria-pressed=${k === host.order}
                  aria-label=${texts.orderNumber(k + 1)}
                  @click=${() => host.chooseOrder(k)}
                >
                  ${k + 1}
                </button>`,
            )}
          </div>`
        : nothing
    }
    ${stepsTemplate(host, order)}
    <p>${order.refused.length === 0 ? nothing : texts.nextIsRefused}</p>
    <ul class="steps">
      ${order.refused.map(
        ({ operation, reason }) =>
          html`<li class="red">
            <button class="link" @click=${() => host.choose(operation)}>
              <span aria-hidden="true">×</span><span>${sentence(reason)}</span>
            </button>
          </li>`,
      )}
    </ul>
  </section>`;
}

/**
 * The explanation for checks that have no order to show, such as transactions and counting checks.
 */
function reasonsTemplate(lines: readonly string[]): TemplateResult | typeof nothing {
  if (lines.length === 0) return nothing;
  return html`<section class="part why" aria-label=${texts.whyHeading}>
    <h3>${texts.whyHeading}</h3>
    ${lines.slice(0, REASONS_SHOWN).map((line) => html`<p>${sentence(capital(line))}</p>`)}
    ${
      lines.length > REASONS_SHOWN
        ? html`<p class="dim">${texts.moreReasons(lines.length - REASONS_SHOWN)}</p>`
        : nothing
    }
  </section>`;
}

function stepsTemplate(host: PanelHost, order: Order): TemplateResult {
  const before = order.operations.length - order.last.length;
  const agreed = host.picture.bad?.agreed ?? 0;
  return html`<p class="dim">
      ${
        before > 0
          ? html`${texts.stateAfterOperations(before)} <span class="mono">${order.before}</span>.`
          : html`${texts.initialStateIs} <span class="mono">${order.before}</span>.`
      }
      ${agreed > 0 ? texts.commonBeginning(agreed) : nothing}
    </p>
    <ol class="steps" start=${before + 1}>
      ${order.last.map(
        ({ operation, state }, k) =>
          html`<li value=${before + k + 1} class=${before + k < agreed ? "past" : ""}>
            <button class="link" @click=${() => host.choose(operation)}>
              <span class="number mono">${before + k + 1}</span
              ><span class="mono">${host.rows.label(operation)}</span>${
                state === (order.last[k - 1]?.state ?? order.before)
                  ? nothing
                  : html`<span class="mono dim state">${state}</span>`
              }
            </button>
          </li>`,
      )}
    </ol>`;
}

const MARKS = { violated: icons.octagon, holds: icons.tick, undecided: icons.unknown } as const;

function keysTemplate(host: PanelHost): TemplateResult | typeof nothing {
  const { keys } = host.picture;
  if (keys.length < 2) return nothing;
  const inOrder = keysInOrder(host.picture);
  return html`<section class="part" aria-label=${texts.keys}>
    <h3>${texts.keyCount(keys.length)}</h3>
    <ul class="key-list">
      <li>
        <button aria-pressed=${host.key === undefined} @click=${() => host.chooseKey(undefined)}>
          <span></span><span>${texts.allOperations}</span><span></span>
        </button>
      </li>
      ${inOrder.slice(0, KEYS_SHOWN).map((key) => {
        const { name, verdict, operations } = keys[key] ?? {
          name: "",
          verdict: "undecided" as const,
          operations: 0,
        };
        return html`<li>
          <button aria-pressed=${host.key === key} @click=${() => host.chooseKey(key)}>
            ${MARKS[verdict]}<span class="mono">${name}</span
            ><span class="dim"
              ><span aria-hidden="true">${countText(operations)}</span
              ><span class="unseen">
                ${texts.operationsOfKey(operations, keyVerdictText(verdict))}</span
              ></span
            >
          </button>
        </li>`;
      })}
    </ul>
    ${
      keys.length > KEYS_SHOWN
        ? html`<p class="dim">${texts.moreInThePicture(keys.length - KEYS_SHOWN)}</p>`
        : nothing
    }
  </section>`;
}

function assumedTemplate({ picture }: PanelHost): TemplateResult {
  const { assumed, operations, steps } = picture.report;
  return html`<section class="part">
    <h3>${texts.assumed}</h3>
    <ul class="assumed">
      ${assumed.map((phrase) => html`<li>${sentence(capital(phrase))}</li>`)}
      <li>${texts.concurrentWhenTouching}</li>
    </ul>
    <p class="dim">${texts.judgedInTheBrowser(operations, steps)}</p>
  </section>`;
}

/** Lists the injected faults. */
function faultsTemplate({ picture: { faults } }: PanelHost): TemplateResult | typeof nothing {
  if (faults.length === 0) return nothing;
  return html`<section class="part" aria-label=${texts.faults}>
    <h3>${texts.faultCount(faults.length)}</h3>
    <ul class="assumed">
      ${faults
        .slice(0, FAULTS_SHOWN)
        .map(
          ({ name, from, to }) =>
            html`<li>
              <span class="mono">${name}</span
              >${to === null ? texts.faultForGood(from) : texts.faultBetween(from, to)}
            </li>`,
        )}
    </ul>
  </section>`;
}

/** Lists every operation of the selected key: first those in the order, then the rest. */
function listTemplate(host: PanelHost): TemplateResult {
  const listed = host.listOpen ? listedRows(host) : [];
  const pages = Math.max(1, Math.ceil(listed.length / LIST_PAGE));
  const page = Math.min(host.page, pages - 1);
  const from = page * LIST_PAGE;
  return html`<details
    class="part list"
    .open=${host.listOpen}
    @toggle=${(event: Event) => {
      if (event.target instanceof HTMLDetailsElement) host.openList(event.target.open);
    }}
  >
    <summary><h3>${texts.everythingAsAList}</h3></summary>
    <ol start=${from + 1}>
      ${listed.slice(from, from + LIST_PAGE).map(
        ({ row, number }) =>
          html`<li>
            <button class="link" @click=${() => host.choose(row)}>
              ${listedText(host, row, number)}
            </button>
          </li>`,
      )}
    </ol>
    ${
      pages > 1
        ? html`<div class="pages">
            <button class="button" ?disabled=${page === 0} @click=${() => host.turn(page - 1)}>
              ${texts.earlier}
            </button>
            <span>${texts.pageOf(page + 1, pages)}</span>
            <button
              class="button"
              ?disabled=${page === pages - 1}
              @click=${() => host.turn(page + 1)}
            >
              ${texts.later}
            </button>
          </div>`
        : nothing
    }
  </details>`;
}

interface Listed {
  readonly row: number;
  /** The 1-based position in the order, or 0 if the operation is not in it. */
  readonly number: number;
}

function listedRows({ rows, key, taken }: PanelHost): Listed[] {
  const listed = Array.from(taken, (row, k) => ({ row, number: k + 1 }));
  const seen = new Set(Array.from(taken));
  for (let row = 0; row < rows.length; row++) {
    if (key !== undefined && rows.key[row] !== key) continue;
    if (!seen.has(row)) listed.push({ row, number: 0 });
  }
  return listed;
}

function listedText(host: PanelHost, row: number, number: number): string {
  const { picture, rows } = host;
  const process = picture.processes[rows.process[row] ?? 0] ?? "";
  const refusal = refusalOf(picture.bad, host.order, row);
  const position = number > 0 ? texts.numberInTheOrder(number) : texts.notInTheOrder;
  const first = picture.bad?.operation === row ? texts.theFirstUnexplained : "";
  return [
    texts.listedOperation(rows.label(row), process, sourceText(picture, rows, row)),
    refusal ?? position,
    first,
  ]
    .filter((part) => part !== "")
    .join("; ");
}
