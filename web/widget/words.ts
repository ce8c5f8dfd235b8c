// What of a run is text: its captions as a story, the scenario itself with the place that the run
// has come to, and what is wrong with a scenario.

import { html, nothing, render } from "lit/html.js";
import type { TemplateResult } from "lit/html.js";
import * as texts from "#texts";
import { withoutFingerprints } from "../shared/fingerprints.js";
import { clockText } from "../shared/format.js";
import type { Diagnostic } from "../engine/interface.js";
import { keywordOf, playheadLine } from "../player/panels/script-lines.js";
import type { Moment } from "./moment.js";
import STYLE from "./words.css?inline";

export { STYLE };

/** Puts into a box what has been told so far; a press goes back to it. */
export function showStory(box: HTMLElement, moment: Moment, seek: (timeUs: number) => void): void {
  render(storyTemplate(moment, seek), box);
}

/** Puts into a box the text, what has been played in ink. */
export function showScript(box: HTMLElement, moment: Moment, nowUs: number): void {
  render(scriptTemplate(moment, nowUs), box);
}

/** Why there is no run: what is wrong with the text and where, or why the engine has stopped. */
export function refusal(text: string, wrong: readonly Diagnostic[], stopped: string): Node {
  const words = document.createDocumentFragment();
  render(refusalTemplate(text, wrong, stopped), words);
  return words;
}

function storyTemplate(moment: Moment, seek: (timeUs: number) => void): TemplateResult {
  const { spoken } = moment.beats;
  if (spoken.length === 0) return html`<p class="nothing">${texts.noCaptionsYet}</p>`;
  return html`<ol class="story">
    ${spoken.map(
      (beat, k) =>
        html`<li aria-current=${k === spoken.length - 1 ? "step" : nothing}>
          <button class="clock-of" @click=${() => seek(beat.time)}>${clockText(beat.time)}</button>
          <span>${beat.text} <small>${beat.under}</small></span>
        </li>`,
    )}
  </ol>`;
}

function scriptTemplate(moment: Moment, nowUs: number): TemplateResult {
  const head = playheadLine(moment.lines, nowUs);
  const lines = withoutFingerprints(moment.text).replace(/\n$/, "").split("\n");
  return html`<pre class="script" tabindex="0" aria-label=${texts.scenarioSource}>
${lines.map((line, k) => lineTemplate(line, moment.lines[k]?.violated ?? false, k >= head))}</pre>`;
}

/** A line is a block: what is copied has its line ends. */
function lineTemplate(line: string, violated: boolean, ahead: boolean): TemplateResult {
  const { start, end } = keywordOf(line);
  const state = violated ? "violated" : ahead ? "ahead" : "";
  // An empty block would have no height.
  const rest = line.slice(end) || (end === 0 ? "\u200b" : "");
  return html`<span class=${state}
    >${line.slice(0, start)}<b>${line.slice(start, end)}</b>${rest}</span
  >`;
}

const MOST_MISTAKES = 3;

function refusalTemplate(
  text: string,
  wrong: readonly Diagnostic[],
  stopped: string,
): TemplateResult {
  if (wrong.length === 0)
    return html`<div class="refusal" role="alert"><p>${texts.engineStoppedBy(stopped)}</p></div>`;
  const lines = withoutFingerprints(text).split("\n");
  return html`<div class="refusal" role="alert">
    ${wrong
      .slice(0, MOST_MISTAKES)
      .map(
        ({ line, message, hint }) =>
          html`<p>
            ${line > 0 ? html`${texts.lineNumber(line)} <code>${lines[line - 1]?.trim().slice(0, 200)}</code><br />` : nothing}
            ${message} ${hint}
          </p>`,
      )}
  </div>`;
}
