// Talk mode: the stage alone on the whole screen, to be read from the last row. A presenter's
// remote (PageUp, PageDown) tells the story caption by caption, B blanks the screen. Fetched when
// it is first asked for.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import PICTURE_STYLE from "../generated/picture.css?inline";
import { STATUS_ICONS, summaryOf } from "./panels/check-status.js";
import { FAR } from "./stage/distance.js";
import type { Host } from "./host.js";
import { talkStyles } from "./styles/talk.js";
import { TALK } from "./stage/surface.js";

/** So long after the pointer has moved the dock is there, and how to go on without it. */
const AWAKE_MS = 2500;
const BLANK = "blank";

/** What talk mode needs of the element. */
export interface TalkHost extends Host, HTMLElement {}

/** Talk mode of one player, while it lasts. */
export class Talk {
  readonly #host: TalkHost;
  readonly #left: () => void;
  readonly #sheets: readonly CSSStyleSheet[];
  #blank = false;
  #awake: number | undefined;

  /** Begins it; `left` is told when it is over. */
  constructor(host: TalkHost, left: () => void) {
    this.#host = host;
    this.#left = left;
    this.#sheets = [bolder(PICTURE_STYLE), sheetOf(talkStyles.cssText)];
    host.root.adoptedStyleSheets = [...host.root.adoptedStyleSheets, ...this.#sheets];
    host.setAttribute(TALK, "");
    host.show("stage");
    host.togglePanel(false);
    host.addEventListener("keydown", this.#onKey, { capture: true });
    host.addEventListener("pointermove", this.#onMove);
    document.addEventListener("fullscreenchange", this.#onScreen);
    host.root.querySelector<HTMLElement>(".frame")?.focus({ preventScroll: true });
    this.#wake();
    void this.#fillScreen();
  }

  leave(): void {
    const host = this.#host;
    window.clearTimeout(this.#awake);
    host.removeAttribute(TALK);
    delete host.dataset["awake"];
    host.clock?.release(BLANK);
    host.removeEventListener("keydown", this.#onKey, { capture: true });
    host.removeEventListener("pointermove", this.#onMove);
    document.removeEventListener("fullscreenchange", this.#onScreen);
    if (document.fullscreenElement === host) void document.exitFullscreen();
    host.root.adoptedStyleSheets = host.root.adoptedStyleSheets.filter(
      (sheet) => !this.#sheets.includes(sheet),
    );
    this.#left();
  }

  /** Clock and verdict in the upper right corner, and the blank over all. */
  template(isWon: boolean): TemplateResult {
    const { view, guide } = this.#host;
    const checks = view?.checks ?? [];
    const bad = checks.some((check) => check.state === "violated");
    const { text, status } = summaryOf(checks);
    return html`<div class="talk-state">
        <p class="talk-clock mono"><span class="clock-value"></span> s</p>
        <p class=${bad ? "talk-verdict violated-word" : "talk-verdict"}>
          ${STATUS_ICONS[isWon ? "holds" : bad ? "violated" : status]}
          ${isWon ? texts.wonBadge : text}
        </p>
        ${guide?.place ? html`<p class="talk-place">${guide.place}</p>` : nothing}
      </div>
      <p class="talk-how" role="status">${texts.projectorKeys}</p>
      ${this.#blank ? html`<div class="talk-blank" role="status" aria-label=${texts.blank}></div>` : nothing}`;
  }

  /** Goes to the next or previous scenario of a sequence, and says whether there is one. */
  moveOn(direction: 1 | -1): boolean {
    const { guide } = this.#host;
    const link = direction > 0 ? guide?.next : guide?.previous;
    if (guide?.place === undefined || link === undefined) return false;
    window.location.assign(link.href);
    return true;
  }

  /** A frame may not be allowed to fill the screen: then the stage fills the window. */
  async #fillScreen(): Promise<void> {
    try {
      await this.#host.requestFullscreen({ navigationUI: "hide" });
      // It may have been left before the screen was filled.
      if (!this.#host.hasAttribute(TALK)) await document.exitFullscreen();
    } catch {
      // It stays as large as the window.
    }
  }

  readonly #onScreen = (): void => {
    if (document.fullscreenElement === null) this.leave();
  };

  readonly #onMove = (event: PointerEvent): void => {
    if (event.movementX !== 0 || event.movementY !== 0) this.#wake();
  };

  /** Shows the dock and the keys for a moment. */
  #wake(): void {
    this.#host.dataset["awake"] = "";
    window.clearTimeout(this.#awake);
    this.#awake = window.setTimeout(() => delete this.#host.dataset["awake"], AWAKE_MS);
  }

  readonly #onKey = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey || event.altKey || this.#covered) return;
    const act = {
      PageDown: () => this.#tell(1),
      PageUp: () => this.#tell(-1),
      b: () => this.#setBlank(!this.#blank),
      B: () => this.#setBlank(!this.#blank),
      Escape: () => this.leave(),
    }[event.key];
    if (act === undefined) return;
    act();
    event.preventDefault();
    event.stopPropagation();
  };

  /** A menu or a dialog lies over the stage: its keys are its own. */
  get #covered(): boolean {
    return this.#host.root.querySelector("dialog, .menu") !== null;
  }

  #tell(direction: 1 | -1): void {
    this.#setBlank(false);
    this.#host.story(direction);
  }

  #setBlank(blank: boolean): void {
    this.#blank = blank;
    if (blank) this.#host.clock?.hold(BLANK);
    else this.#host.clock?.release(BLANK);
    this.#host.requestUpdate();
  }
}

function sheetOf(text: string): CSSStyleSheet {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(text);
  return sheet;
}

/** The style of the drawings with wider strokes; halos only clear a ground and stay. */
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
