// The table of learners, with a column for each chapter or for each lesson of one chapter.

import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import * as texts from "../../texts/pages.js";
import { VERSION } from "../course/proof.js";
import { caveatsOf, STATUSES, tallyOf } from "./gradebook.js";
import type { Assigned, Learner, Status, Tally } from "./gradebook.js";

export interface Column extends Assigned {
  readonly title: string;
}

/** A cell of the table. */
export interface Selection {
  readonly learner: Learner;
  readonly column: Column;
}

/** Each status has a symbol, so that it does not depend on colour. */
const SYMBOLS: Record<Status, string> = {
  verified: "✓",
  earlier: "E",
  solution: "S",
  failed: "✕",
  wrong: "W",
  unanswered: "N",
  unproven: "?",
  waiting: "…",
};

export const statusTemplate = (status: Status, words: string | number): TemplateResult =>
  html`<span class="status ${status}"><b aria-hidden="true">${SYMBOLS[status]}</b>${words}</span>`;

export function tableTemplate(
  learners: readonly Learner[],
  columns: readonly Column[],
  selected: Selection | undefined,
  select: (selection: Selection) => void,
): TemplateResult {
  const cell = (learner: Learner, column: Column): TemplateResult => {
    const tally = tallyOf(learner, column);
    const hasCaveats = caveatsOf(learner, column).length > 0;
    const words = [tallyText(tally), ...(hasCaveats ? [texts.hasCaveats] : [])].join(". ");
    const isSelected = selected?.learner === learner && selected.column === column;
    const others = STATUSES.filter((status) => status !== "verified" && tally[status] > 0);
    const passed = passedIn(tally);
    const score = `${passed}/${tally.all}${hasCaveats ? "*" : ""}`;
    // The name has what is shown, for voice control, and the description explains it.
    const shown = [score, ...others.map((status) => `${SYMBOLS[status]} ${tally[status]}`)];
    return html`<td>
      <button
        aria-label=${texts.cellLabel(learner.name, column.title, shown.join(", "))}
        aria-description=${words}
        aria-current=${isSelected}
        @click=${() => select({ learner, column })}
      >
        <span class=${passed === tally.all ? "complete" : passed > 0 ? "" : "dim"}>${score}</span>
        ${others.map((status) => statusTemplate(status, tally[status]))}
      </button>
    </td>`;
  };
  return html`<div class="grades-box" role="region" aria-label=${texts.resultsTable} tabindex="0">
      <table class="grades">
        <thead>
          <tr>
            <th scope="col">${texts.learnerColumn}</th>
            ${columns.map(({ title }) => html`<th scope="col">${title}</th>`)}
          </tr>
        </thead>
        <tbody>
          ${learners.map(
            (learner) =>
              html`<tr>
                <th scope="row">
                  <bdi>${learner.name || learner.fileName}</bdi>
                  ${isAmbiguous(learner, learners) ? html`<bdi class="dim">${learner.fileName}</bdi>` : nothing}
                  ${learner.version < VERSION ? html`<span class="dim">${texts.fileOfVersion(learner.version)}</span>` : nothing}
                </th>
                ${columns.map((column) => cell(learner, column))}
              </tr>`,
          )}
        </tbody>
      </table>
    </div>
    <p class="legend dim">
      <span>${texts.tableLegend}</span>
      <span>* ${texts.hasCaveats}</span>
      ${(["earlier", "solution", "failed", "wrong", "unanswered", "unproven"] as const).map((status) => statusTemplate(status, texts.statusNames[status]))}
    </p>`;
}

const passedIn = ({ verified, earlier }: Tally): number => verified + earlier;

const isAmbiguous = (learner: Learner, all: readonly Learner[]): boolean =>
  all.some((other) => other !== learner && other.name === learner.name);

function tallyText(tally: Tally): string {
  const others = STATUSES.filter((status) => status !== "verified" && tally[status] > 0);
  const counts = others.map((status) => `${texts.statusNames[status]}: ${tally[status]}`);
  return [texts.passedOf(passedIn(tally), tally.all), ...counts].join(". ");
}
