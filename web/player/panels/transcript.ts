// What happened, as a list of events in words, the latest first: the stage for those who do not
// see it. Follows the run without hurry: while it plays at most once a second, and not at all
// while somebody reads in it. What must be told at once is told by the announcer.

import * as texts from "#texts";
import { html } from "lit";
import type { TemplateResult } from "lit";
import { repeat } from "lit/directives/repeat.js";
import { countText } from "../../shared/quantities.js";
import type { Session } from "../../engine/session.js";
import { Shape } from "../spacetime/columns.js";
import type { CurrentRun } from "../current-run.js";
import type { Playback } from "../playback.js";
import type { Shell } from "../shell.js";

export interface TranscriptDeps {
  readonly shell: Shell;
  readonly run: CurrentRun;
  readonly playback: Playback;
}

/** So many events are listed. */
const LISTED = 100;
/** So many are looked through for them: 1 MB. */
const LOOKED_THROUGH = 32_768;
const EVERY_MS = 1000;
/** The heading of the box stays over what is scrolled. */
const HEAD_PX = 40;

// The layout of `picture::spacetime::record` in core.
const RECORD = 8;
const WHAT = 4;

/** Messages and timers: there are many of them, and what they come to is told by itself. */
const TRAFFIC: readonly number[] = [Shape.Send, Shape.Receive, Shape.Timeout, Shape.Dot];

/** A line of the list. */
interface Told {
  readonly key: string;
  /** Virtual µs. */
  readonly time: number;
  readonly words: string;
  readonly kind: "event" | "said" | "violated";
}

/** The list of one player. */
export class Transcript {
  readonly #deps: TranscriptDeps;
  #open = false;
  #traffic = false;
  #told: readonly Told[] = [];
  #readAt = "";
  #readMs = 0;

  constructor(deps: TranscriptDeps) {
    this.#deps = deps;
  }

  /** Unfolds the list, scrolls to it and gives it the focus. */
  show(): void {
    const details = this.#deps.shell.root.querySelector<HTMLDetailsElement>(".transcript");
    if (details === null) return;
    details.open = true;
    this.#open = true;
    details.querySelector("summary")?.focus({ preventScroll: true });
    // Once it is laid out. Only its own box scrolls; the page stays where it is.
    window.requestAnimationFrame(() => {
      const box = details.parentElement;
      const { top } = details.getBoundingClientRect();
      box?.scrollBy(0, top - box.getBoundingClientRect().top - HEAD_PX);
    });
  }

  template(): TemplateResult {
    return html`<details
      class="transcript"
      @toggle=${({ currentTarget }: Event) => {
        this.#open = currentTarget instanceof HTMLDetailsElement && currentTarget.open;
        this.#deps.shell.requestUpdate();
      }}
    >
      <summary>${texts.eventLog}</summary>
      ${this.#open ? this.#list() : undefined}
    </details>`;
  }

  #list(): TemplateResult {
    this.#follow();
    const events = this.#deps.run.view?.events ?? 0;
    return html`<p class="dim">${texts.eventsSoFar(countText(events), this.#told.length)}</p>
      <label class="switch">
        <input
          type="checkbox"
          .checked=${this.#traffic}
          @change=${(event: Event) => {
            if (event.target instanceof HTMLInputElement) this.#traffic = event.target.checked;
            this.#readAt = "";
            this.#deps.shell.requestUpdate();
          }}
        />
        ${texts.everyMessageAndTimer}
      </label>
      <ol aria-label=${texts.events} @focusout=${() => this.#deps.shell.requestUpdate()}>
        ${repeat(
          this.#told,
          ({ key }) => key,
          ({ time, words, kind }) =>
            html`<li class=${kind}>
              <button class="link mono" @click=${() => this.#deps.playback.seek(time)}>
                ${(time / 1_000_000).toFixed(3)} s
              </button>
              <span>${words}</span>
            </li>`,
        )}
      </ol>`;
  }

  /** Reads the run again, if it has moved and nobody is in the middle of the list. */
  #follow(): void {
    const { session, clock } = this.#deps.run;
    const { root } = this.#deps.shell;
    if (session === undefined) return;
    const playing = clock?.playing ?? false;
    const at = `${session.revision} ${session.time}`;
    if (at === this.#readAt) return;
    if (playing && performance.now() - this.#readMs < EVERY_MS) return;
    if (playing && root.activeElement?.closest(".transcript ol")) return;
    this.#readAt = at;
    this.#readMs = performance.now();
    const said = this.#captions();
    this.#told = [...this.#events(session), ...said]
      .toSorted((a, b) => b.time - a.time)
      .slice(0, LISTED);
  }

  #captions(): Told[] {
    const spoken = this.#deps.run.view?.beats.spoken ?? [];
    return spoken.toReversed().map(({ time, line, text }) => ({
      key: texts.captionSaid(line, time),
      time,
      words: text,
      kind: "said",
    }));
  }

  /** The last events up to the cursor that tell something, latest first. */
  #events(session: Session): Told[] {
    const count = session.read((engine) => engine.events()) ?? 0;
    const from = Math.max(0, count - LOOKED_THROUGH);
    const packed = session.read((engine) => engine.spacetime(from, count - from));
    const told: Told[] = [];
    if (packed === undefined) return told;
    for (let k = packed.length / RECORD - 1; k >= 0 && told.length < LISTED; k -= 1) {
      const o = k * RECORD;
      const shape = (packed[o + WHAT] ?? 0) & 0xff;
      if (shape === Shape.None || (!this.#traffic && TRAFFIC.includes(shape))) continue;
      const event = from + k;
      told.push({
        key: texts.eventNumber(event),
        time: (packed[o] ?? 0) + (packed[o + 1] ?? 0) * 2 ** 32,
        words: session.read((engine) => engine.event_words(event)) ?? "",
        kind: shape === Shape.Violated ? "violated" : "event",
      });
    }
    return told;
  }
}
