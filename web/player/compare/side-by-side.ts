// Two runs side by side: beside the run stands another in a small stage of its own, the run as it
// was or the same faults under another protocol or rule. Both show one instant; where they part is
// said, and marked on the timeline.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import { verdictText } from "../panels/checks.js";
import { clockText } from "../../shared/format.js";
import type { Host, Other } from "../host.js";
import type { Parting } from "../../engine/interface.js";
import { divergenceOf } from "./divergence.js";
import type { Session } from "../../engine/session.js";
import type { View } from "../../engine/view.js";

/** The player of the other run, as far as it is needed here. */
export interface Twin extends HTMLElement {
  readonly session: Session | undefined;
  readonly view: View | undefined;
  /** Shows the instant of the player that leads. */
  follow(timeUs: number): void;
}

/** Where there is room, the other run shows its rack, too. */
const ROOMY = window.matchMedia("(min-width: 1100px) and (min-height: 900px)");

/** What the other run tells is not for those who listen to the run. */
function keepIn(event: Event): void {
  event.stopPropagation();
}

/** The run beside the run of one player. */
export class SideBySide {
  readonly #host: Host;
  readonly #other: Other;
  #against = "";
  #parting: Parting | undefined;

  constructor(host: Host, other: Other) {
    this.#host = host;
    this.#other = other;
  }

  /** Where the two part, virtual µs. */
  get partingUs(): number | undefined {
    return this.#parting?.time;
  }

  /** The other run shows what the clock shows. */
  follow(): void {
    this.#twin()?.follow(this.#host.clock?.now ?? 0);
  }

  /** Looks for where they part, again after every change of a text. */
  compare(): void {
    const session = this.#host.session;
    const beside = this.#twin()?.session;
    if (session === undefined || beside === undefined) return;
    const both = `${beside.text}\n${session.text}`;
    if (both !== this.#against) this.#parting = undefined;
    this.#against = both;
    // What the one that is behind does next may not be known yet.
    if (this.#parting === undefined || this.#parting.here === "" || this.#parting.there === "")
      this.#parting = session.read((now) => beside.read((then) => divergenceOf(then, now)));
  }

  template(): TemplateResult {
    const { title, text } = this.#other;
    return html`<section class="fork" aria-label=${texts.sideBySideTitle(title)}>
      <div class="panel-head">
        <h2>${title}</h2>
        <span class="panel-tools">
          ${this.#verdict()}
          <button class="plain" @click=${() => this.#host.fork.close()}>${texts.close}</button>
        </span>
      </div>
      <happens-before
        class="twin"
        twin=${ROOMY.matches ? "tall" : ""}
        inert
        .scenario=${text}
        @ready=${(event: Event) => this.#onReady(event)}
        @event=${keepIn}
        @verdict=${keepIn}
        @end=${keepIn}
        @error=${keepIn}
      ></happens-before>
      <p class="parting" role="status">${this.#words()}</p>
    </section>`;
  }

  #onReady(event: Event): void {
    keepIn(event);
    this.follow();
    this.compare();
    this.#host.requestUpdate();
  }

  /** What the checks say of the other run. */
  #verdict(): TemplateResult | typeof nothing {
    const checks = this.#twin()?.view?.checks;
    if (checks === undefined) return nothing;
    const bad = checks.some(({ state }) => state === "violated");
    return html`<span class=${bad ? "summary violated" : "summary"}>${verdictText(checks)}</span>`;
  }

  #words(): TemplateResult {
    const parting = this.#parting;
    const { within, forkedUs } = this.#other;
    if (parting === undefined) {
      return forkedUs === undefined
        ? html`${texts.sameSoFar}`
        : html`${texts.forkedAt(clockText(forkedUs))}`;
    }
    const here = parting.here === "" ? "" : html`${parting.here} ${within}, `;
    const there = parting.there === "" ? texts.nothingHappens : parting.there;
    return html`${texts.sameUntil}
      <button class="plain" @click=${() => this.#host.seek(parting.time)}>
        ${clockText(parting.time)}</button
      >; ${texts.thenWord} ${here}<strong>${there}</strong>
      ${forkedUs === undefined ? texts.onStage : texts.now}.`;
  }

  #twin(): Twin | undefined {
    return this.#host.root.querySelector<Twin>("happens-before.twin") ?? undefined;
  }
}
