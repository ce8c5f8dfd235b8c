// Templates for the buttons of the history view: actions on the verdict, and view controls.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import type { Picture } from "./interface.js";
import type { PictureView } from "./picture-view.js";
import { onlyBad } from "./scene.js";
import type { Tone } from "./words.js";

const ZOOM = 1.6;

/** The state and callbacks for the buttons beside the verdict. */
export interface ToolsHost {
  /** Whether the user stopped the search before its budget ran out. */
  readonly stopped: boolean;
  /** Whether only the counterexample is shown. */
  readonly only: boolean;
  spendMore(): void;
  toFirstError(): void;
  toggleOnly(): void;
}

export function toolsTemplate(
  host: ToolsHost,
  tone: Tone,
  { bad, report }: Picture,
): TemplateResult | typeof nothing {
  if (tone === "unknown" && report.out_of_memory) return nothing;
  if (tone === "unknown")
    return html`<button class="button filled" @click=${() => host.spendMore()}>
      ${host.stopped ? texts.goOnSearching : texts.searchLonger}
    </button>`;
  if (bad === null) return nothing;
  return html`<button class="button filled" @click=${() => host.toFirstError()}>
      ${texts.goToTheFirstError}
    </button>
    <button class="button" aria-pressed=${host.only} @click=${() => host.toggleOnly()}>
      ${texts.onlyCounterexample(onlyBad(bad).size)}
    </button>
    ${
      report.keys_undecided.length === 0
        ? nothing
        : html`<button class="button" @click=${() => host.spendMore()}>
            ${texts.decideMoreKeys(report.keys_undecided.length)}
          </button>`
    }`;
}

/** The layout controls. `timed` is undefined if the file has no timestamps. */
export interface ZoomHost {
  readonly timed: boolean | undefined;
  togglePacked(): void;
  toggleTimed(): void;
}

export function zoomTemplate(host: ZoomHost, view: PictureView | undefined): TemplateResult {
  return html`<div class="zoom">
    <button class="icon-button" aria-label=${texts.zoomIn} @click=${() => view?.zoom(ZOOM)}>
      +
    </button>
    <button class="icon-button" aria-label=${texts.zoomOut} @click=${() => view?.zoom(1 / ZOOM)}>
      −
    </button>
    <button class="button" @click=${() => view?.fit()}>${texts.fit}</button>
    <button
      class="button"
      aria-pressed=${view?.scene?.packed ?? false}
      title=${texts.packedHelp}
      @click=${() => host.togglePacked()}
    >
      ${texts.packed}
    </button>
    ${
      host.timed === undefined
        ? nothing
        : html`<button
            class="button"
            aria-pressed=${host.timed}
            title=${texts.byTimeHelp}
            @click=${() => host.toggleTimed()}
          >
            ${texts.byTime}
          </button>`
    }
  </div>`;
}
