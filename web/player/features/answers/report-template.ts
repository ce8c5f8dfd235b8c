// Shows the work on a question: its progress, and the report that the core has worded.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import { classMap } from "lit/directives/class-map.js";
import { guard } from "lit/directives/guard.js";
import { repeat } from "lit/directives/repeat.js";
import type { Report, ReportRow, ReportTable } from "../../../engine/answers.js";
import type { SteadyAnswer } from "./steady-answer.js";
import type { Work } from "./work.js";

/** Without a time, the run opens where it is worth watching. */
export type OpenRun = (run: number, timeUs?: number) => void;

/** A longer cell may wrap. */
const SHORT_CELL_CHARS = 24;

export function workTemplate(work: Work, steady: SteadyAnswer, openRun: OpenRun): TemplateResult {
  const report = steady.choose(work.report);
  // These questions' first results are no answer yet: a higher load may still hold.
  const isKnown = !work.isRunning || !report.partial;
  return html`${statusTemplate(work, report)}
    <div class="answer" @pointermove=${steady} @pointerdown=${steady} @pointerleave=${steady}>
      ${headlineTemplate(isKnown ? report.headline : "")}
      ${isKnown ? detailsTemplate(report) : nothing} ${evidenceTemplate(report, openRun)}
    </div>`;
}

/** It stays when the work is done, so that the answer below does not move up. */
export function statusTemplate(work: Work, shown: Report): TemplateResult {
  const { problem, isRunning, report, progress } = work;
  return html`<div class="answer-progress">
      <label>
        ${progressText(work, shown)}
        <progress value=${progress.share} ?data-is-spent=${!report.partial}></progress>
      </label>
      <button
        class="button"
        ?data-is-spent=${!report.partial}
        @click=${() => (isRunning ? work.stop() : work.start())}
      >
        ${isRunning ? texts.stop : texts.continueAnswer}
      </button>
    </div>
    ${problem === undefined ? nothing : html`<p role="alert">${texts.answerBrokeOff(problem)}</p>`}`;
}

function progressText({ isRunning, report, progress }: Work, shown: Report): string {
  if (isRunning) return texts.answerProgress(progress.stage, progress.runs);
  if (report.partial) return texts.answerIsPartial(progress.runs);
  return shown === report ? texts.answerIsComplete : texts.answerIsHeldBack;
}

export function headlineTemplate(headline: string): TemplateResult {
  return html`<p class="lead" role="status">${headline}</p>`;
}

export function detailsTemplate(report: Report): TemplateResult | typeof nothing {
  return sentences("answer-details", report.details);
}

export function evidenceTemplate(report: Report, openRun: OpenRun): TemplateResult {
  return html`${guard([report], () =>
    repeat(
      report.tables,
      (table) => table.title,
      (table) => tableTemplate(table, openRun),
    ),
  )}
  ${sentences("answer-notes", report.notes)}`;
}

function sentences(kind: string, all: readonly string[]): TemplateResult | typeof nothing {
  if (all.length === 0) return nothing;
  return html`<div class=${kind}>${all.map((sentence) => html`<p>${sentence}</p>`)}</div>`;
}

function tableTemplate(table: ReportTable, openRun: OpenRun): TemplateResult {
  const grid = gridTemplate(table, openRun);
  return table.is_folded
    ? html`<details class="folded-table">
        <summary>${table.title}</summary>
        ${grid}
      </details>`
    : html`<h3>${table.title}</h3>
        ${grid}`;
}

function gridTemplate({ title, columns, rows }: ReportTable, openRun: OpenRun): TemplateResult {
  return html`<div class="answer-table" role="region" aria-label=${title} tabindex="0">
    <table>
      <thead>
        <tr>
          ${columns.map((column) => html`<th scope="col">${column}</th>`)}
        </tr>
      </thead>
      <tbody>
        ${repeat(
          rows,
          (row, index) => row.run ?? index,
          (row) => rowTemplate(row, columns, openRun),
        )}
      </tbody>
    </table>
  </div>`;
}

function rowTemplate(
  { cells: [name, ...cells], run }: ReportRow,
  columns: readonly string[],
  openRun: OpenRun,
): TemplateResult {
  const heading =
    run === undefined
      ? name?.text
      : html`<button
          class=${classMap({ link: true, wraps: (name?.text.length ?? 0) > 2 * SHORT_CELL_CHARS })}
          title=${texts.openThisRun}
          @click=${() => openRun(run)}
        >
          ${name?.text}
        </button>`;
  return html`<tr>
    <th scope="row">${heading}</th>
    ${cells.map(({ text, violated }, index) => {
      const classes = { "violated-word": violated, wraps: text.length > SHORT_CELL_CHARS };
      return html`<td class=${classMap(classes)} data-column=${columns[index + 1] ?? ""}>
        ${text}
      </td>`;
    })}
  </tr>`;
}
