// The whole player of the page inside a tag: everything that can be done to a run, with a press or
// a hand on the stage.

import * as texts from "#texts";
import PICTURE_STYLE from "../generated/picture.css?inline";
import { loadWhole } from "../player/engine.js";
import { loadFirstEngine } from "../player/first-engine.js";
import { Refused } from "../player/guard.js";
import { HappensBefore } from "../player/player.js";
import { HostTheme } from "../player/theme.js";
import { Commands } from "./commands.js";
import type { Commanded, Need } from "./commands.js";
import type { ErrorDetail, Opened, Player, Tag } from "./player.js";
import { LOOP_PAUSE_MS } from "./settings.js";
import type { Settings, View } from "./settings.js";
import { refusal, STYLE } from "./words.js";

const NAME = "happens-before-full";

/** For what is wrong with a text. By `sheets.ts` it would cost what the small player loads a file more. */
const REFUSAL = new CSSStyleSheet();
REFUSAL.replaceSync(PICTURE_STYLE + STYLE);

/** Fetches the engine; what it gives makes players. */
export async function makeFull(): Promise<(tag: Tag) => Player> {
  await loadFirstEngine();
  if (customElements.get(NAME) === undefined) customElements.define(NAME, HappensBefore);
  return (tag) => new FullPlayer(tag);
}

const EVENTS = ["ready", "event", "verdict", "end", "error"] as const;

/** The page's player in the place of the small one. */
class FullPlayer implements Player, Commanded {
  readonly #tag: Tag;
  readonly #inner: HappensBefore;
  readonly #theme: HostTheme;
  readonly #darkSystem = window.matchMedia("(prefers-color-scheme: dark)");
  readonly #commands = new Commands(this);
  #loops = false;
  #view: View | undefined;
  /** Where a loop begins anew, virtual µs. */
  #atUs = 0;
  /** The timer of a loop that rests. */
  #rest = 0;
  #isRefused = false;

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
        const detail = name === "error" ? { diagnostics: [], ...event.detail } : event.detail;
        if (name === "error") this.#refuse(detail);
        // A hand may have mended the text.
        if (name === "ready") this.#isRefused = false;
        tag.tell(name, detail);
        if (name === "ready") this.#commands.goOn();
      });
    this.#inner.addEventListener("end", () => this.#loop());
    tag.box.replaceChildren(this.#inner);
    this.#theme = new HostTheme(this.#inner, () => this.#inner.readTheme());
    this.#darkSystem.addEventListener("change", this.#onSystem);
  }

  get scenario(): string {
    return this.#inner.scenario;
  }

  get time(): number {
    return this.#inner.time;
  }

  get digest(): string {
    return this.#inner.digest;
  }

  get verdicts(): Player["verdicts"] {
    return this.#inner.verdicts;
  }

  get ended(): boolean {
    return this.#inner.ended;
  }

  get playing(): boolean {
    return this.#inner.clock?.playing ?? false;
  }

  open(text: string, opened: Opened): void {
    this.#isRefused = false;
    this.#commands.drop();
    if (this.#inner.hidden) this.#tag.box.replaceChildren(this.#inner);
    this.#inner.hidden = false;
    this.#inner.open(text, opened);
  }

  set({ views, theme, loop, atUs }: Settings): void {
    this.#loops = loop;
    this.#atUs = atUs;
    this.#theme.set(theme);
    // What clients saw stands in its time line in any case.
    this.#inner.panel = views.includes("script") || views.includes("story");
    // Else it stays what the reader has chosen.
    if (views[0] !== this.#view)
      this.#inner.show(views[0] === "spacetime" ? "space-time" : "stage");
    [this.#view] = views;
  }

  play(): void {
    this.#ask(() => {
      // What was opened at its end has nothing to begin anew with there.
      if (this.ended) this.#inner.seek(this.#atUs < this.time ? this.#atUs : 0);
      this.#inner.play();
    });
  }

  pause(): void {
    window.clearTimeout(this.#rest);
    this.#ask(() => this.#inner.pause());
  }

  seek(timeUs: number): void {
    this.#ask(() => this.#inner.seek(timeUs));
  }

  step(): void {
    this.#ask(() => this.#inner.step());
  }

  stepBack(): void {
    this.#ask(() => this.#inner.stepBack(), "engine");
  }

  apply(action: string): void {
    this.#ask(() => {
      try {
        // The player itself tells only who looks at it.
        this.#inner.session?.ghost(action);
      } catch (error: unknown) {
        if (!(error instanceof Refused)) throw error;
        this.#tag.tell("error", { message: error.message, diagnostics: error.diagnostics });
      }
      this.#inner.apply(action);
    }, "engine");
  }

  #ask(command: () => void, need?: Need): void {
    if (!this.#isRefused) this.#commands.add(command, need);
  }

  isReady(): boolean {
    return this.#inner.session !== undefined;
  }

  whenWhole(command: () => void): void {
    this.#inner.whenWhole(command);
    // The player says so itself.
    loadWhole().catch(() => this.#commands.goOnWithoutEngine());
  }

  /** Beside the run stands what is wrong with its text; a tag without that says it in its place. */
  #refuse({ diagnostics }: ErrorDetail): void {
    const { root, box, fallback } = this.#tag;
    this.#isRefused = this.#inner.session === undefined;
    if (this.#isRefused) this.#commands.drop();
    if (this.#inner.session || this.#inner.panel || diagnostics.length === 0) return;
    if (!root.adoptedStyleSheets.includes(REFUSAL)) root.adoptedStyleSheets.push(REFUSAL);
    this.#inner.hidden = true;
    box.replaceChildren(refusal(this.scenario, diagnostics, ""), fallback, this.#inner);
  }

  /** Begins anew after a while, unless a hand was faster. */
  #loop(): void {
    const { time } = this;
    window.clearTimeout(this.#rest);
    this.#rest = window.setTimeout(() => {
      if (this.#loops && this.ended && time === this.time) this.play();
    }, LOOP_PAUSE_MS);
  }

  /** A page that goes by the system has other colours then. */
  readonly #onSystem = (): void => this.#theme.read();

  close(): void {
    this.#darkSystem.removeEventListener("change", this.#onSystem);
    this.#theme.close();
    this.#inner.remove();
  }
}
