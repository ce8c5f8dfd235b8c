// The whole player of the page inside a tag: everything that can be done to a run, with a press or
// a hand on the stage.

import * as texts from "#texts";
import PICTURE_STYLE from "../generated/picture.css?inline";
import type { Controller } from "../player/controller.js";
import type { ErrorDetail } from "../engine/events.js";
import type { Opening } from "../engine/opening.js";
import { HappensBefore } from "../player/player.js";
import { HostTheme } from "../shared/theme.js";
import type { Player, Tag } from "./player.js";
import type { Settings, View } from "./settings.js";
import { adopt } from "./sheets.js";
import { refusal, STYLE } from "./words.js";

const NAME = "happens-before-full";

/** Makes the full player of a tag. */
export function makeFull(tag: Tag): Player {
  if (customElements.get(NAME) === undefined) customElements.define(NAME, HappensBefore);
  return new FullPlayer(tag);
}

const EVENTS = ["ready", "event", "verdict", "end", "error"] as const;

/** The page's player in the place of the small one. */
class FullPlayer implements Player {
  readonly #tag: Tag;
  readonly #inner: HappensBefore;
  readonly #theme: HostTheme;
  readonly #darkSystem = window.matchMedia("(prefers-color-scheme: dark)");
  #view: View | undefined;

  constructor(tag: Tag) {
    this.#tag = tag;
    this.#inner = new HappensBefore();
    this.#inner.addEventListener("history", () => {
      this.#inner.say(texts.historiesCheckedElsewhere);
    });
    for (const name of EVENTS)
      this.#inner.addEventListener(name, (event) => {
        // Whoever listens to errors of the page around is not to hear of mistakes in a text.
        event.stopPropagation();
        if (!(event instanceof CustomEvent)) return;
        if (name === "error") this.#refuse(event.detail);
        tag.tell(name, event.detail);
      });
    tag.box.replaceChildren(this.#inner);
    this.#theme = new HostTheme(this.#inner, () => this.#inner.readTheme());
    this.#darkSystem.addEventListener("change", this.#onSystem);
  }

  get controller(): Controller {
    return this.#inner.controller;
  }

  open(text: string, opening: Opening): void {
    if (this.#inner.hidden) this.#tag.box.replaceChildren(this.#inner);
    this.#inner.hidden = false;
    this.#inner.open(text, opening);
  }

  set({ views, theme, loop, atUs }: Settings): void {
    this.controller.replay = { fromUs: atUs, loop };
    this.#theme.set(theme);
    // What clients saw stands in its time line in any case.
    this.#inner.panel = views.includes("script") || views.includes("story");
    // Else it stays what the reader has chosen.
    if (views[0] !== this.#view)
      this.#inner.show(views[0] === "spacetime" ? "space-time" : "stage");
    [this.#view] = views;
  }

  focus(): void {
    void this.#inner.updateComplete.then(() =>
      this.#inner.shadowRoot
        ?.querySelector<HTMLElement>(".dock .main")
        ?.focus({ preventScroll: true }),
    );
  }

  /** Beside the run stands what is wrong with its text; a tag without that says it in its place. */
  #refuse({ diagnostics }: ErrorDetail): void {
    const { root, box, fallback } = this.#tag;
    if (this.#inner.session || this.#inner.panel || diagnostics.length === 0) return;
    adopt(root, PICTURE_STYLE, STYLE);
    this.#inner.hidden = true;
    box.replaceChildren(refusal(this.controller.scenario, diagnostics, ""), fallback, this.#inner);
  }

  /** A page that goes by the system has other colours then. */
  readonly #onSystem = (): void => this.#theme.read();

  close(): void {
    this.#darkSystem.removeEventListener("change", this.#onSystem);
    this.#theme.close();
    this.controller.close();
    this.#inner.remove();
  }
}
