// The placeholder that an element with `load="play"` shows instead of a player: its picture, and a
// bar with a play button. It needs no engine.

import * as texts from "#texts";
import { HostTheme } from "../shared/theme.js";
import { find } from "./find.js";
import { addPlaygroundLink } from "./playground-link.js";
import type { LinkedRun } from "./playground-link.js";
import type { Settings } from "./settings.js";

/** The bar is laid out like the minimal player's, in the colour of the text around it. Unless the tag
 * has a `height`, the picture keeps its own proportions. */
export const COVER_STYLE = `.box:has(>.cover){height:auto}
.cover{display:flex;flex-direction:column}.cover.fixed{height:var(--hb-height)}
.cover[data-theme=light].own-colours{background:#fff;color:#17181d}.cover[data-theme=dark].own-colours{background:#14171d;color:#f3f0e9}
.cover.own-colours{box-sizing:border-box;padding:12px 16px 0;border-radius:8px}
.cover ::slotted(img){flex:auto;width:100%;min-height:0;max-height:600px;object-fit:contain}
.cover ::slotted(pre){min-height:0;overflow:auto}.cover ::slotted(a[href*="#1="]){display:none}
.start{display:flex;flex:none;align-items:center;justify-content:space-between;box-sizing:border-box;height:44px;border-top:1px solid #8884;font:13px/28px var(--hb-font,system-ui,sans-serif)}.start[hidden]{display:none}
.start button{display:flex;align-items:center;gap:8px;height:40px;margin-left:-8px;padding:0 14px 0 10px;border:0;border-radius:8px;background:none;color:inherit;font:inherit;font-size:14px;font-weight:640;cursor:pointer}
.start button:hover{background:#8882}.start button[aria-disabled]{opacity:.6;cursor:progress}
.start a{color:inherit;text-decoration:none}.start a:hover{text-decoration:underline}
.start [role=status]{position:absolute;width:1px;height:1px;overflow:hidden;clip-path:inset(50%)}
.cover~.progress{bottom:52px}
@media print{.start{display:none}}`;

/** What a cover needs from its element. */
export interface CoverHost {
  readonly element: HTMLElement;
  readonly fallback: HTMLSlotElement;
  /** The run as the tag describes it, or undefined if its scenario is in a file. */
  run(): LinkedRun | undefined;
  play(): void;
}

export class Cover {
  readonly #frame = document.createElement("div");
  readonly #button: HTMLButtonElement;
  readonly #theme: HostTheme;
  readonly #darkSystem = window.matchMedia("(prefers-color-scheme: dark)");

  /** Replaces the content of `box`. */
  constructor(host: CoverHost, box: HTMLElement) {
    const frame = this.#frame;
    frame.className = "cover";
    frame.innerHTML = `<div class="start" part="bar"><button><svg width="20" height="20" viewBox="0 0 16 16" aria-hidden="true"><path fill="currentColor" d="M4.5 2.5V13.5L13.5 8Z"/></svg>${texts.play}</button><span role="status"></span></div>`;
    frame.prepend(host.fallback);
    this.#button = find(frame, "button", HTMLButtonElement);
    this.#button.addEventListener("click", () => {
      if (!this.#button.hasAttribute("aria-disabled")) host.play();
    });
    const run = host.run();
    if (run) addPlaygroundLink(this.#find(".start"), host.element, () => host.run() ?? run);
    box.replaceChildren(frame);
    this.#theme = new HostTheme(frame, () => undefined);
    this.#darkSystem.addEventListener("change", this.#onSystem);
  }

  set({ controls, theme, hasHeight }: Settings): void {
    this.#frame.classList.toggle("fixed", hasHeight);
    this.#frame.classList.toggle("own-colours", theme !== "auto");
    this.#find(".start").hidden = controls === "none";
    this.#theme.set(theme);
  }

  /** The run will play as soon as it has loaded. The button stays enabled, to keep the focus. */
  showStarting(): void {
    this.#button.setAttribute("aria-disabled", "true");
    this.#find("[role=status]").textContent = texts.loadingTheEngine;
  }

  focus(): void {
    this.#button.focus({ preventScroll: true });
  }

  close(): void {
    this.#darkSystem.removeEventListener("change", this.#onSystem);
    this.#theme.close();
  }

  /** The host page may follow the system's colour scheme, so read its colours again. */
  readonly #onSystem = (): void => this.#theme.read();

  #find(selector: string): HTMLElement {
    return find(this.#frame, selector, HTMLElement);
  }
}
