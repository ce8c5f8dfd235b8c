// Templates for the screens without a verdict: the drop zone, the progress of a check, errors, and
// the choice of an execution.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import { BadFile } from "./check.js";
import { examples } from "./examples.js";
import type { Log, LogReading, Progress } from "./interface.js";
import { logReadingTemplate, readingTemplate } from "./reading.js";
import type { ReadingHost } from "./reading.js";
import { progressText, unreadableText } from "./words.js";

/** The state and callbacks that these screens need. */
export interface StatesHost extends ReadingHost {
  /** The options most recently used to read a log. */
  readonly logReading: LogReading;
  chooseFile(): void;
  readLog(reading: LogReading): void;
  open(file: File): Promise<void>;
  stop(): void;
}

export function emptyTemplate(host: StatesHost): TemplateResult {
  return html`<div class="start drop">
    <h2 class="big">${texts.isItLinearizable}</h2>
    <p class="under">${texts.dropAHistory}</p>
    <div class="tools">
      <button class="button filled" @click=${() => host.chooseFile()}>${texts.chooseAFile}</button>
      ${examples().map(
        ({ label, name, text }) =>
          html`<button class="button" @click=${() => void host.open(new File([text], name))}>
            ${label}
          </button>`,
      )}
    </div>
    <p class="dim">${texts.readableHistories}</p>
  </div>`;
}

export function workingTemplate(host: StatesHost, progress: Progress | undefined): TemplateResult {
  return html`<div class="start" aria-busy="true">
    <h2 class="big">${texts.lookingForAnOrder}</h2>
    <p class="under">${progressText(progress)}</p>
    <div class="tools">
      <button class="button filled" ?disabled=${progress === undefined} @click=${() => host.stop()}>
        ${texts.stop}
      </button>
    </div>
  </div>`;
}

/** The error screen for an unreadable file or a crashed checker. */
export function failedTemplate(host: StatesHost, name: string, failure: unknown): TemplateResult {
  const it = failure instanceof BadFile ? failure.unreadable : undefined;
  const message = failure instanceof Error ? failure.message : "";
  const trouble =
    failure instanceof BadFile
      ? message
      : texts.checkerStopped(message === "" ? "" : ` (${message})`);
  return html`<div class="start" role="alert">
    <h2 class="big">
      ${failure instanceof BadFile ? unreadableText(name, it) : texts.cannotBeChecked}
    </h2>
    <p class="under">${it?.reason ?? trouble}</p>
    ${
      it === undefined || it.text === ""
        ? nothing
        : html`<pre class="line" tabindex="0"><span class="dim">${it.line}</span> ${it.text}</pre>`
    }
    <div class="tools">
      <button class="button filled" @click=${() => host.chooseFile()}>${texts.chooseAFile}</button>
    </div>
    ${
      failure instanceof BadFile && it
        ? failure.isLog
          ? logReadingTemplate(host.logReading, (reading) => host.readLog(reading))
          : html`<p class="dim">${texts.readableHistories}</p>
              ${readingTemplate(host)}`
        : nothing
    }
  </div>`;
}

/** Asks which execution of a log to show. */
export function executionsTemplate(host: StatesHost, name: string, log: Log): TemplateResult {
  return html`<div class="start">
    <h2 class="big">${texts.holdsExecutions(name, log.executions.length)}</h2>
    <p class="under">${texts.whichExecution}</p>
    <div class="tools">
      ${log.executions.map(
        (execution) =>
          html`<button
            class="button"
            @click=${() => host.readLog({ ...host.logReading, execution })}
          >
            ${execution === "" ? texts.firstWithoutAName : execution}
          </button>`,
      )}
    </div>
  </div>`;
}
