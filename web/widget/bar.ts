// The minimal player's control bar: a play button, a slider with fault markers, and the clock.

import * as texts from "#texts";
import type { Clock } from "../engine/clock.js";
import { clockText } from "../shared/format.js";
import { find } from "./find.js";

/** The player's commands that the bar calls. */
export interface BarHost {
  readonly clock: Clock | undefined;
  toggle(): void;
  scrub(timeUs: number): void;
}

/** What the bar shows. */
export interface BarState {
  /** The time at the slider's right end, in virtual µs. */
  readonly spanUs: number;
  /** The times of the scenario's faults, in virtual µs. */
  readonly flags: readonly number[];
  readonly ended: boolean;
}

const PLAY = "M4.5 2.5V13.5L13.5 8Z";
const PAUSE = "M4 3H6.6V13H4ZM9.4 3H12V13H9.4Z";
const AGAIN = "M8 3V.5L4 4L8 7.5V5A4 4 0 1 1 4 9H2A6 6 0 1 0 8 3Z";

export const barMarkup = (): string =>
  `<button class="play"><svg width="20" height="20" viewBox="0 0 16 16" aria-hidden="true"><path fill="currentColor"/></svg></button><div class="way"><svg class="flags" viewBox="0 0 1000 6" preserveAspectRatio="none" aria-hidden="true"><path vector-effect="non-scaling-stroke"/></svg><input type="range" aria-label="${texts.timeOfTheRun}" min="0" step="1000"></div><span class="clock"></span>`;

export class Bar {
  readonly #host: BarHost;
  readonly #play: HTMLElement;
  readonly #flags: Element;
  readonly #slider: HTMLInputElement;
  readonly #clock: Element;

  constructor(host: BarHost, box: Element) {
    this.#host = host;
    this.#play = find(box, ".play", HTMLElement);
    this.#flags = find(box, ".flags path", Element);
    this.#clock = find(box, ".clock", Element);
    this.#play.addEventListener("click", () => host.toggle());
    const slider = (this.#slider = find(box, "input", HTMLInputElement));
    slider.addEventListener("pointerdown", () => host.clock?.hold("scrub"));
    slider.addEventListener("input", () => host.scrub(Number(slider.value)));
    for (const end of ["change", "pointerup", "pointercancel"])
      slider.addEventListener(end, () => host.clock?.release("scrub"));
  }

  focus(): void {
    this.#play.focus({ preventScroll: true });
  }

  look({ spanUs, flags, ended }: BarState): void {
    const [name, icon] = this.#host.clock?.playing
      ? [texts.pause, PAUSE]
      : ended
        ? [texts.playAgain, AGAIN]
        : [texts.play, PLAY];
    this.#play.ariaLabel = name;
    this.#play.setAttribute("title", name);
    this.#play.querySelector("path")?.setAttribute("d", icon);
    const inRange = flags.filter((time) => time <= spanUs);
    this.#flags.setAttribute(
      "d",
      inRange.map((time) => `M${((time / spanUs) * 1000).toFixed(1)} 0V6`).join(""),
    );
  }

  /** Updates the slider and the clock. */
  show(nowUs: number, spanUs: number): void {
    const words = clockText(nowUs);
    const slider = this.#slider;
    if (this.#clock.textContent === words && slider.max === String(spanUs)) return;
    this.#clock.textContent = words;
    slider.max = String(spanUs);
    slider.value = String(nowUs);
    slider.setAttribute("aria-valuetext", words);
    slider.style.setProperty("--gone", `${(100 * nowUs) / spanUs}%`);
  }
}
