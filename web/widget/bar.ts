// The one bar of the small player: play, the way through the run with its faults, and the clock.

import * as texts from "#texts";
import type { Clock } from "../engine/clock.js";
import { clockText } from "../shared/format.js";
import { find } from "./find.js";

/** What the bar does. */
export interface BarHost {
  readonly clock: Clock | undefined;
  toggle(): void;
  scrub(timeUs: number): void;
}

/** What the bar shows. */
export interface BarState {
  /** The right end of the way, virtual µs. */
  readonly spanUs: number;
  /** When the text's faults strike, virtual µs. */
  readonly flags: readonly number[];
  readonly ended: boolean;
}

const PLAY = "M4.5 2.5V13.5L13.5 8Z";
const PAUSE = "M4 3H6.6V13H4ZM9.4 3H12V13H9.4Z";
const AGAIN = "M8 3V.5L4 4L8 7.5V5A4 4 0 1 1 4 9H2A6 6 0 1 0 8 3Z";

/** What stands in the bar. */
export const barMarkup = (): string =>
  `<button class="play"><svg width="20" height="20" viewBox="0 0 16 16" aria-hidden="true"><path fill="currentColor"/></svg></button><div class="way"><svg class="flags" viewBox="0 0 1000 6" preserveAspectRatio="none" aria-hidden="true"><path vector-effect="non-scaling-stroke"/></svg><input type="range" aria-label="${texts.timeOfTheRun}" min="0" step="1000"></div><span class="clock"></span>`;

/** The bar in its element. */
export class Bar {
  readonly #host: BarHost;
  readonly #play: HTMLElement;
  readonly #flags: Element;
  readonly #knob: HTMLInputElement;
  readonly #clock: Element;

  constructor(host: BarHost, box: Element) {
    this.#host = host;
    this.#play = find(box, ".play", HTMLElement);
    this.#flags = find(box, ".flags path", Element);
    this.#clock = find(box, ".clock", Element);
    this.#play.addEventListener("click", () => host.toggle());
    const knob = (this.#knob = find(box, "input", HTMLInputElement));
    knob.addEventListener("pointerdown", () => host.clock?.hold("scrub"));
    knob.addEventListener("input", () => host.scrub(Number(knob.value)));
    for (const end of ["change", "pointerup", "pointercancel"])
      knob.addEventListener(end, () => host.clock?.release("scrub"));
  }

  focus(): void {
    this.#play.focus({ preventScroll: true });
  }

  look({ spanUs, flags, ended }: BarState): void {
    const [name, sign] = this.#host.clock?.playing
      ? [texts.pause, PAUSE]
      : ended
        ? [texts.playAgain, AGAIN]
        : [texts.play, PLAY];
    this.#play.ariaLabel = name;
    this.#play.setAttribute("title", name);
    this.#play.querySelector("path")?.setAttribute("d", sign);
    const near = flags.filter((time) => time <= spanUs);
    this.#flags.setAttribute(
      "d",
      near.map((time) => `M${((time / spanUs) * 1000).toFixed(1)} 0V6`).join(""),
    );
  }

  /** Moves knob and clock to an instant. */
  show(nowUs: number, spanUs: number): void {
    const words = clockText(nowUs);
    const knob = this.#knob;
    if (this.#clock.textContent === words && knob.max === String(spanUs)) return;
    this.#clock.textContent = words;
    knob.max = String(spanUs);
    knob.value = String(nowUs);
    knob.setAttribute("aria-valuetext", words);
    knob.style.setProperty("--gone", `${(100 * nowUs) / spanUs}%`);
  }
}
