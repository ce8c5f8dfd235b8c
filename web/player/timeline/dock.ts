// The dock: steps, play, clock, pace, timeline; and the one-line peek into the text where the
// panel is away.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import { clockText, PACES, spanText } from "../../shared/format.js";
import { STATUS_ICONS, summaryOf } from "../panels/check-status.js";
import { withoutSpoilers } from "../panels/script-lines.js";
import type { Host } from "../host.js";
import { runTools } from "../playground/buttons.js";
import * as icons from "../../shared/icons.js";
import { countdownText, paceName } from "../../shared/quantities.js";

/** What the dock needs of the element. */
export interface DockHost extends Host {
  showTab(tab: "checks"): void;
  scrub(event: PointerEvent): void;
  /** The pointer is over the timeline, or has left it. */
  pointTime(event?: PointerEvent): void;
  scrubEnd(): void;
}

export function dockTemplate(
  host: DockHost,
  spanUs: number,
  flags: TemplateResult | typeof nothing,
): TemplateResult {
  const clock = host.clock;
  const playing = clock?.playing ?? false;
  const now = clock?.now ?? 0;
  const paceUs = clock?.paceUs ?? 50_000;
  const showChecks = (): void => {
    host.showTab("checks");
    host.togglePanel(true);
  };
  return html`<section class="dock" aria-label=${texts.timeControls}>
    <div class="transport">
      <button
        class="round"
        aria-label=${texts.oneEventBack}
        title=${texts.oneEventBackKey}
        @click=${() => host.stepBack()}
      >
        ${icons.stepBack}
      </button>
      <button
        class="round main"
        aria-label=${playing ? texts.pause : texts.play}
        title=${texts.withSpaceKey(playing ? texts.pause : texts.play)}
        @click=${() => host.togglePlay()}
      >
        ${playing ? icons.pause : icons.play}
      </button>
      <button
        class="round"
        aria-label=${texts.oneEventOn}
        title=${texts.oneEventOnKey}
        @click=${() => host.step()}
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
            if (event.target instanceof HTMLSelectElement) host.setPace(Number(event.target.value));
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
      ${runTools(host)}
      <button class="verdict-peek plain" @click=${showChecks}>${verdictPeek(host)}</button>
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
          if (event.button === 0) host.scrub(event);
        }}
        @pointermove=${(event: PointerEvent) => {
          // What was begun elsewhere, a text that is selected, only passes by.
          if (isHeld(event)) host.scrub(event);
          else host.pointTime(event);
        }}
        @pointerleave=${() => host.pointTime()}
        @pointerup=${() => host.scrubEnd()}
        @pointercancel=${() => host.scrubEnd()}
      >
        <canvas></canvas>
      </div>
      ${flags}
    </div>
  </section>`;
}

/** Whether a pointer has been pressed on what it is over. */
function isHeld({ currentTarget, pointerId }: PointerEvent): boolean {
  return currentTarget instanceof Element && currentTarget.hasPointerCapture(pointerId);
}

function verdictPeek(host: Host): TemplateResult | typeof nothing {
  const checks = host.view?.checks;
  if (checks === undefined) return nothing;
  const { text, brief = text, status } = summaryOf(checks);
  return html`${STATUS_ICONS[status]}<span class=${status === "violated" ? "violated-word" : ""}
      >${brief}</span
    >`;
}

/** The last line played or written, else the next with its countdown. */
export function peekTemplate(host: Host): TemplateResult {
  const { view, clock } = host;
  const now = clock?.now ?? 0;
  const lines = view?.text.split("\n") ?? [];
  const views = view?.lines ?? [];
  const next = views.findIndex((line) => line.at !== undefined && line.at > now);
  const last = views.findLastIndex((line) => line.at !== undefined && line.at <= now);
  const shown = last >= 0 ? last : next;
  const line = shown >= 0 ? (lines[shown] ?? "") : (lines[0] ?? "");
  const state = views[shown];
  let note = "";
  if (last < 0 && next >= 0) note = countdownText(now, state?.at ?? 0);
  else if (host.session?.isWritten(line)) note = texts.writtenByYou;
  else if (state?.state === "skipped") note = state.reason;
  else if (state?.resolved) note = `→ ${state.resolved}`;
  return html`<button
    class="peek"
    aria-expanded=${host.panelOpen}
    @click=${() => host.togglePanel()}
  >
    <span class="peek-line mono">${withoutSpoilers(line)}</span><span class="note">${note}</span>
    <span class="peek-text">${texts.textHeading} ${icons.chevronUp}</span>
  </button>`;
}
