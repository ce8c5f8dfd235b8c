// Projector mode: the stage alone on the whole screen, drawn to be read from the back of a room. A
// presenter's remote (PageUp, PageDown) steps through the captions, and B blanks the screen.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import PICTURE_STYLE from "../../../generated/picture.css?inline";
import type { CurrentRun } from "../../session/current-run.js";
import { STATUS_ICONS, summaryOf } from "../../session/check-status.js";
import type { SidePanel } from "../../controls/side-panel.js";
import type { Playback } from "../../controls/playback.js";
import type { Shell } from "../../session/shell.js";
import { FAR } from "../../views/stage/distance.js";
import { PROJECTOR } from "../../views/stage/surface.js";
import { projectorStyles } from "./styles.js";
import type { Views } from "../../controls/views.js";

/** How long the dock and the hint about the keys stay visible after the pointer has moved. */
const AWAKE_MS = 2500;
const HOLD = "blank";

export interface ProjectorDeps {
  readonly shell: Shell;
  readonly run: CurrentRun;
  readonly panel: SidePanel;
  readonly playback: Playback;
  readonly views: Views;
}

export class Projector {
  readonly #deps: ProjectorDeps;
  #isOn = false;
  #isBlank = false;
  #sheets: readonly CSSStyleSheet[] = [];
  #awakeTimer: number | undefined;

  constructor(deps: ProjectorDeps) {
    this.#deps = deps;
  }

  get isOn(): boolean {
    return this.#isOn;
  }

  toggle(): void {
    if (this.#isOn) this.#leave();
    else this.#enter();
  }

  /** The clock and the verdict in the upper right corner, and the blank screen over everything. */
  template(hasReachedGoals: boolean): TemplateResult | typeof nothing {
    if (!this.#isOn) return nothing;
    const { guide } = this.#deps.panel;
    const checks = this.#deps.run.view?.shownChecks ?? [];
    const bad = checks.some((check) => check.status === "violated");
    const { text, status } = summaryOf(checks);
    return html`<div class="talk-state">
        <p class="talk-clock mono"><span class="clock-value"></span> s</p>
        <p class=${bad ? "talk-verdict violated-word" : "talk-verdict"}>
          ${STATUS_ICONS[bad ? "violated" : status]} ${text}
        </p>
        ${hasReachedGoals ? html`<p class="talk-place">${texts.wonBadge}</p>` : nothing}
        ${guide?.place ? html`<p class="talk-place">${guide.place}</p>` : nothing}
      </div>
      <p class="talk-how" role="status">${texts.projectorKeys}</p>
      ${this.#isBlank ? html`<div class="talk-blank" role="status" aria-label=${texts.blank}></div>` : nothing}`;
  }

  /** Goes to the next or previous scenario of a sequence. Returns false if there is none, or if
   * projector mode is off. */
  moveOn(direction: 1 | -1): boolean {
    const { guide } = this.#deps.panel;
    const link = direction > 0 ? guide?.next : guide?.previous;
    if (!this.#isOn || guide?.place === undefined || link === undefined) return false;
    window.location.assign(link.href);
    return true;
  }

  #enter(): void {
    const { shell, panel, views } = this.#deps;
    const { element, root } = shell;
    this.#sheets = [bolder(PICTURE_STYLE), sheetOf(projectorStyles.cssText)];
    root.adoptedStyleSheets = [...root.adoptedStyleSheets, ...this.#sheets];
    element.setAttribute(PROJECTOR, "");
    views.show("stage");
    panel.uncoverPicture();
    element.addEventListener("keydown", this.#onKey, { capture: true });
    element.addEventListener("pointermove", this.#onMove);
    document.addEventListener("fullscreenchange", this.#onFullscreenChange);
    shell.focusFrame();
    this.#wake();
    void this.#fillScreen();
    this.#isOn = true;
    shell.requestUpdate();
  }

  #leave(): void {
    const { element, root } = this.#deps.shell;
    window.clearTimeout(this.#awakeTimer);
    element.removeAttribute(PROJECTOR);
    delete element.dataset["awake"];
    this.#setBlank(false);
    element.removeEventListener("keydown", this.#onKey, { capture: true });
    element.removeEventListener("pointermove", this.#onMove);
    document.removeEventListener("fullscreenchange", this.#onFullscreenChange);
    if (document.fullscreenElement === element) void document.exitFullscreen();
    root.adoptedStyleSheets = root.adoptedStyleSheets.filter(
      (sheet) => !this.#sheets.includes(sheet),
    );
    this.#isOn = false;
  }

  async #fillScreen(): Promise<void> {
    try {
      await this.#deps.shell.element.requestFullscreen({ navigationUI: "hide" });
      // The user may have left projector mode in the meantime.
      if (!this.#isOn) await document.exitFullscreen();
    } catch {
      // An iframe may not be allowed to go full screen. The stage then fills the window instead.
    }
  }

  readonly #onFullscreenChange = (): void => {
    if (document.fullscreenElement === null) this.#leave();
  };

  readonly #onMove = (event: PointerEvent): void => {
    if (event.movementX !== 0 || event.movementY !== 0) this.#wake();
  };

  /** Shows the dock and the hint about the keys for a moment. */
  #wake(): void {
    const { dataset } = this.#deps.shell.element;
    dataset["awake"] = "";
    window.clearTimeout(this.#awakeTimer);
    this.#awakeTimer = window.setTimeout(() => delete dataset["awake"], AWAKE_MS);
  }

  readonly #onKey = (event: KeyboardEvent): void => {
    // An open menu or dialog handles its own keys.
    const isCovered = this.#deps.shell.root.querySelector("dialog, .menu") !== null;
    if (event.ctrlKey || event.metaKey || event.altKey || isCovered) return;
    const act = {
      PageDown: () => this.#stepCaption(1),
      PageUp: () => this.#stepCaption(-1),
      b: () => this.#setBlank(!this.#isBlank),
      B: () => this.#setBlank(!this.#isBlank),
      Escape: () => this.#leave(),
    }[event.key];
    if (act === undefined) return;
    act();
    event.preventDefault();
    event.stopPropagation();
  };

  #stepCaption(direction: 1 | -1): void {
    this.#setBlank(false);
    this.#deps.playback.stepCaption(direction);
  }

  #setBlank(isBlank: boolean): void {
    const { run, shell } = this.#deps;
    this.#isBlank = isBlank;
    if (isBlank) run.clock?.hold(HOLD);
    else run.clock?.release(HOLD);
    shell.requestUpdate();
  }
}

function sheetOf(text: string): CSSStyleSheet {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(text);
  return sheet;
}

/** The pictures' style with wider strokes. Halos only clear the background, so they are left alone. */
function bolder(style: string): CSSStyleSheet {
  const rules = style.split("}").filter((rule) => !rule.includes(".hb-halo"));
  return sheetOf(
    rules
      .join("}")
      .replaceAll(
        /stroke-width:([\d.]+)px/g,
        (_, px: string) => `stroke-width:${Number(px) * FAR.stroke}px`,
      ),
  );
}
