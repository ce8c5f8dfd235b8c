// The dock: the playback buttons, the clock, the speed and the timeline.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import { clockText, PACES, spanText } from "../../shared/format.js";
import { STATUS_ICONS, summaryOf } from "../panels/check-status.js";
import { aboutAction } from "../panels/fault-notes.js";
import { runTools } from "../playground/buttons.js";
import * as icons from "../../shared/icons.js";
import { paceName } from "../../shared/quantities.js";
import type { CurrentRun } from "../current-run.js";
import type { Dialogs } from "../dialogs/dialogs.js";
import type { Actions } from "../input/actions.js";
import type { Preview } from "../input/preview.js";
import type { SidePanel } from "../panels/side-panel.js";
import type { Playback } from "../playback.js";
import type { Drawings } from "../stage/drawings.js";

export interface DockDeps {
  readonly run: CurrentRun;
  readonly panel: SidePanel;
  readonly drawings: Drawings;
  readonly preview: Preview;
  readonly dialogs: Dialogs;
  readonly playback: Playback;
  readonly actions: Actions;
}

/** The name under which scrubbing holds the clock. */
const SCRUB = "scrub";

export function dockTemplate(
  deps: DockDeps,
  flags: TemplateResult | typeof nothing,
): TemplateResult {
  const spanUs = deps.drawings.timeline?.spanUs ?? 0;
  const clock = deps.run.clock;
  const playing = clock?.playing ?? false;
  const now = clock?.now ?? 0;
  const paceUs = clock?.paceUs ?? 50_000;
  const showChecks = (): void => {
    deps.panel.selectTab("checks");
    deps.panel.toggle(true);
  };
  return html`<section class="dock" aria-label=${texts.timeControls}>
    <div class="transport">
      <button
        class="round"
        aria-label=${texts.stepBack}
        title=${texts.stepBackKey}
        @click=${() => deps.playback.stepBack()}
      >
        ${icons.stepBack}
      </button>
      <button
        class="round main"
        aria-label=${playing ? texts.pause : texts.play}
        title=${texts.withSpaceKey(playing ? texts.pause : texts.play)}
        @click=${() => deps.playback.toggle()}
      >
        ${playing ? icons.pause : icons.play}
      </button>
      <button
        class="round"
        aria-label=${texts.stepForward}
        title=${texts.stepForwardKey}
        @click=${() => deps.playback.step()}
      >
        ${icons.step}
      </button>
      <div class="reading">
        <span class="clock"><span class="clock-value"></span><span class="unit">s</span></span>
        <span class="clock-note" title=${clock?.quiet ? texts.quietHelp : nothing}
          >${clock?.held ? texts.clockHeld : clock?.quiet ? texts.quietStretch : ""}</span
        >
      </div>
      <label class="pace">
        <span class="pace-name">${paceName(paceUs)}</span>
        <span class="pace-value" aria-hidden="true"
          ><span class="wide-only">${texts.paceOf(spanText(paceUs))}</span
          ><span class="phone-only">${texts.paceShort(spanText(paceUs))}</span></span
        >
        <select
          aria-label=${texts.pace}
          @change=${(event: Event) => {
            if (event.target instanceof HTMLSelectElement)
              deps.playback.setPace(Number(event.target.value));
          }}
        >
          ${PACES.map(
            (pace) =>
              html`<option value=${pace} .selected=${pace === paceUs}>
                ${texts.paceOf(spanText(pace))}
              </option>`,
          )}
        </select>
        ${icons.chevron}
      </label>
      ${runTools(deps)}
      <button class="verdict-peek plain" @click=${showChecks}>${verdictPeek(deps.run)}</button>
    </div>
    <div class="timeline-box">
      <div
        class="timeline"
        role="slider"
        tabindex="0"
        aria-label=${texts.timeOfTheRun}
        aria-valuemin="0"
        aria-valuemax=${Math.round(spanUs / 1000)}
        aria-valuenow=${Math.round(now / 1000)}
        aria-valuetext=${clockText(now)}
        @pointerdown=${(event: PointerEvent) => {
          if (event.button === 0) scrub(deps, event);
        }}
        @pointermove=${(event: PointerEvent) => {
          // A drag that began elsewhere, such as selecting text, must not scrub.
          if (isHeld(event)) scrub(deps, event);
          else describeFlag(deps, event);
        }}
        @pointerleave=${() => deps.preview.setNote("")}
        @pointerup=${() => deps.run.clock?.release(SCRUB)}
        @pointercancel=${() => deps.run.clock?.release(SCRUB)}
      >
        <canvas></canvas>
      </div>
      ${flags}
    </div>
  </section>`;
}

/** Seeks to the time under the pointer, and holds the clock until the pointer is released. */
function scrub(deps: DockDeps, event: PointerEvent): void {
  const { session } = deps.run;
  if (session === undefined) return;
  if (event.type === "pointerdown") session.clock.hold(SCRUB);
  deps.drawings.surface?.scrub(event, session);
}

/** Describes the fault of the flag under the pointer, if there is one. */
function describeFlag(deps: DockDeps, event: PointerEvent): void {
  const flag = deps.drawings.surface?.flagAt(event);
  deps.preview.setNote(flag ? aboutAction(deps.run, flag.label) : "");
}

/** Whether the pointer was pressed on this element and is still down. */
function isHeld({ currentTarget, pointerId }: PointerEvent): boolean {
  return currentTarget instanceof Element && currentTarget.hasPointerCapture(pointerId);
}

function verdictPeek(run: CurrentRun): TemplateResult | typeof nothing {
  const checks = run.view?.checks;
  if (checks === undefined) return nothing;
  const { text, brief = text, status } = summaryOf(checks);
  return html`${STATUS_ICONS[status]}<span class=${status === "violated" ? "violated-word" : ""}
      >${brief}</span
    >`;
}
