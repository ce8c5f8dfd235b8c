// The controls of the design pane. Each puts its old value back before it reports a new one, so it
// shows the scenario's value whether the edit is accepted or refused.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import type { SettingView } from "../../../engine/design.js";
import * as icons from "../../../shared/icons.js";
import type { Entry } from "../../controls/menus.js";
import { whenValid } from "../../controls/fields.js";
import { scaleOf, stopsFor, valueText } from "./units.js";
import type { Quantity } from "./units.js";

/** For these settings, zero switches a feature off. */
const OFF_AT_ZERO = new Set([
  "ramp",
  "read-back",
  "p99",
  "shed-after",
  "crash-at",
  "rate-limit",
  "burst",
  "max-instances",
  "stale-while-revalidate",
  "stale-if-error",
  "max-deliveries",
  "hedge-after",
  "bulkhead",
  "health-check",
]);

export function section(title: string, content: unknown, tool: unknown = nothing): TemplateResult {
  return html`<div class="design-section" role="group" aria-label=${title} tabindex="-1">
    <div class="design-row">
      <h3>${title}</h3>
      ${tool}
    </div>
    ${content}
  </div>`;
}

export function submenu(label: string, steps: Entry[]): Entry {
  return { label, note: "", ghost: "", run: () => undefined, steps };
}

export function removeButton(name: string, remove: () => void): TemplateResult {
  return html`<button
    class="icon-button tiny"
    aria-label=${texts.removeNamed(name)}
    @click=${remove}
  >
    ${icons.close}
  </button>`;
}

export function nameField(
  label: string,
  name: string,
  rename: (name: string) => void,
): TemplateResult {
  const change = whenValid((input) => {
    const typed = input.value;
    input.value = name;
    if (typed !== name) rename(typed);
  });
  const cancel = (event: KeyboardEvent): void => {
    const { key, target } = event;
    if (key !== "Escape" || !(target instanceof HTMLInputElement) || target.value === name) return;
    event.stopPropagation();
    target.value = name;
  };
  return html`<input
    class="design-name"
    aria-label=${label}
    title=${texts.renameHelp}
    autocapitalize="off"
    autocomplete="off"
    spellcheck="false"
    maxlength="100"
    .value=${name}
    @change=${change}
    @keydown=${cancel}
  />`;
}

export function checkbox(
  isOn: boolean,
  set: (isOn: boolean) => void,
  about?: string,
): TemplateResult {
  const change = whenValid((input) => {
    input.checked = isOn;
    set(!isOn);
  });
  return html`<input
    type="checkbox"
    aria-description=${about ?? nothing}
    .checked=${isOn}
    @change=${change}
  />`;
}

/** A number that can be typed, between buttons for the next round values. */
export function numberControl(
  label: string,
  quantity: Quantity & Partial<SettingView>,
  set: (value: number) => void,
): TemplateResult {
  const { value, range, word = "", about } = quantity;
  const [symbol, size] = scaleOf(quantity);
  const stops = stopsFor(quantity);
  const canBeOff = OFF_AT_ZERO.has(word);
  const shown = canBeOff && value === 0 ? "" : String(value / size);
  const change = whenValid((input) => {
    const typed = Math.round(Number(input.value) * size);
    input.value = shown;
    set(typed);
  });
  const button = (name: string, sign: string, by: number): TemplateResult => {
    const next = stops[stops.indexOf(value) + by];
    return html`<button
      class="icon-button tiny"
      aria-label=${name}
      aria-disabled=${next === undefined}
      @click=${() => next === undefined || set(next)}
    >
      ${sign}
    </button>`;
  };
  return html`<span class="design-number mono">
    <input
      type="number"
      aria-label=${symbol === "" ? label : `${label} (${symbol})`}
      aria-description=${about ?? nothing}
      placeholder=${canBeOff ? texts.settingIsOff : nothing}
      ?required=${!canBeOff}
      min=${range[0] / size}
      max=${range[1] / size}
      step=${size === 1 ? 1 : "any"}
      .value=${shown}
      @change=${change}
    />
    <span aria-hidden="true">${symbol}</span>
    ${button(texts.lowerValue(label), "−", -1)}${button(texts.raiseValue(label), "+", 1)}
  </span>`;
}

/** While it is dragged, only the number beside it follows. Releasing it makes the edit. */
function slider(label: string, quantity: Quantity, set: (value: number) => void): TemplateResult {
  const stops = stopsFor(quantity);
  const place = String(stops.indexOf(quantity.value));
  const chosen = (input: HTMLInputElement): number => stops[input.valueAsNumber] ?? quantity.value;
  const preview = (input: HTMLInputElement): void => {
    const number = input.parentElement?.querySelector<HTMLInputElement>('[type="number"]');
    if (number) number.value = String(chosen(input) / scaleOf(quantity)[1]);
  };
  const change = whenValid((input) => {
    const value = chosen(input);
    input.value = place;
    preview(input);
    set(value);
  });
  return html`<input
    type="range"
    aria-label=${texts.sliderOf(label)}
    aria-valuetext=${valueText(quantity.unit, quantity.value)}
    max=${stops.length - 1}
    .value=${place}
    @input=${whenValid(preview)}
    @change=${change}
  />`;
}

function choice(
  { unit, choices, value, about }: SettingView,
  set: (value: number) => void,
): TemplateResult {
  if (unit === "choice" && choices[0]?.[1] === "off")
    return checkbox(value !== 0, (isOn) => set(Number(isOn)), about);
  const options = unit === "region" ? [[0, texts.noRegion] as const, ...choices] : choices;
  const change = ({ target }: Event): void => {
    if (!(target instanceof HTMLSelectElement)) return;
    const chosen = Number(target.value);
    target.value = String(value);
    set(chosen);
  };
  return html`<select class="mono" aria-description=${about} @change=${change}>
    ${options.map(([it, word]) => html`<option value=${it} .selected=${it === value}>${word}</option>`)}
  </select>`;
}

/** The `main` settings in that order, and the others folded, each with its explanation. */
export function settingRows(
  settings: readonly SettingView[],
  main: readonly string[],
  withSliders: readonly string[],
  set: (setting: SettingView, value: number) => void,
  alsoFolded: unknown = nothing,
): TemplateResult {
  const row = (setting: SettingView, hasSlider: boolean): TemplateResult => {
    const label = texts.partSetting(setting.word);
    const change = (value: number): void => set(setting, value);
    if (setting.choices.length > 0)
      return html`<label class="design-row" title=${setting.about}
        ><span>${label}</span>${choice(setting, change)}</label
      >`;
    return html`<div class="design-row" title=${setting.about}>
      <span>${label}</span
      >${numberControl(label, setting, change)}${hasSlider ? slider(label, setting, change) : nothing}
    </div>`;
  };
  const offered = settings.filter(({ unit, choices }) => unit !== "region" || choices.length > 0);
  const first = main.flatMap((word) => offered.filter((setting) => setting.word === word));
  const rest = offered.filter((setting) => !first.includes(setting));
  return html`${first.map((setting) => row(setting, withSliders.includes(setting.word)))}
    <details ?hidden=${rest.length === 0}>
      <summary>${texts.morePartSettings}</summary>
      ${alsoFolded}
      ${rest.map(
        (setting) =>
          html`${row(setting, false)}
            <p class="design-about">${setting.about}</p>`,
      )}
    </details>`;
}
