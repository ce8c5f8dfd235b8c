// The form controls of the settings dialog. Each reports a value only once it is valid.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import { live } from "lit/directives/live.js";
import type { Range } from "../scenario/setting-lines.js";

/** One setting: its name, its control and a sentence about it. `setting` is how its line begins. */
export function row(
  setting: string,
  name: unknown,
  control: TemplateResult,
  about: string | TemplateResult = "",
): TemplateResult {
  return html`<div class="setting" data-setting=${setting}>
    <span class="setting-name">${name}</span>
    <span class="setting-control">${control}</span>
    ${about === "" ? nothing : html`<p class="setting-about">${about}</p>`}
  </div>`;
}

/** The browser explains what is wrong with an invalid value. */
export function whenValid(use: (input: HTMLInputElement) => void): (event: Event) => void {
  return ({ target }) => {
    if (target instanceof HTMLInputElement && target.reportValidity()) use(target);
  };
}

export function numberField(
  label: string,
  value: number,
  [min, max]: Range,
  step: 1 | "any",
  set: (value: number) => void,
): TemplateResult {
  return html`<input
    type="number"
    class="mono"
    required
    aria-label=${label}
    min=${min}
    max=${max}
    step=${step}
    .value=${String(value)}
    @change=${whenValid((input) => set(input.valueAsNumber))}
  />`;
}

/** A whole number with buttons for one more and one less. */
export function stepper(
  label: string,
  value: number,
  limits: Range,
  set: (value: number) => void,
): TemplateResult {
  const button = (name: string, symbol: string, to: number): TemplateResult => {
    const isAllowed = to >= limits[0] && to <= limits[1];
    // A disabled button would lose the focus.
    return html`<button
      class="icon-button"
      aria-label=${name}
      aria-disabled=${!isAllowed}
      @click=${() => isAllowed && set(to)}
    >
      ${symbol}
    </button>`;
  };
  return html`${button(texts.decrease(label), "−", value - 1)}
  ${numberField(label, value, limits, 1, set)} ${button(texts.increase(label), "+", value + 1)}`;
}

/** A duration or a range of durations. It is shown in ms; all arguments are µs. */
export function durationFields(
  label: string,
  [low, high]: Range,
  [min, max]: Range,
  isRange: boolean,
  set: (value: Range) => void,
): TemplateResult {
  const field = (name: string, valueUs: number, range: (us: number) => Range): TemplateResult =>
    numberField(name, valueUs / 1000, [min / 1000, max / 1000], "any", (ms) =>
      set(range(Math.round(ms * 1000))),
    );
  const unit = html`<span class="setting-unit">${texts.millisecondsUnit}</span>`;
  if (!isRange) return html`${field(texts.inMs(label), low, (us) => [us, us])}${unit}`;
  // Moving one end past the other takes the other along.
  return html`${field(texts.minimumInMs(label), low, (us) => [us, Math.max(us, high)])}
    <span aria-hidden="true">–</span>
    ${field(texts.maximumInMs(label), high, (us) => [Math.min(us, low), us])}${unit}`;
}

export function choiceField(
  label: string,
  chosen: number,
  words: readonly string[],
  set: (place: number) => void,
): TemplateResult {
  const change = ({ target }: Event): void => {
    if (target instanceof HTMLSelectElement) set(target.selectedIndex);
  };
  return html`<select class="mono" aria-label=${label} @change=${change}>
    ${words.map((word, place) => html`<option .selected=${live(place === chosen)}>${word}</option>`)}
  </select>`;
}

/** A listener for a button that starts and stops something, which a double click would start and stop. */
export const singleClick =
  (press: () => void) =>
  ({ detail }: MouseEvent): void => {
    if (detail < 2) press();
  };
