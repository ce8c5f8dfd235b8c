// Two runs side by side, at the same size and the same moment, each above its checks. The second is
// the original of a fork, or the same faults under another protocol or bug. A narrow player shows
// one at a time.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import type { CheckView, Divergence } from "../../../engine/interface.js";
import type { Session } from "../../../engine/session.js";
import type { View } from "../../../engine/view.js";
import { clockText } from "../../../shared/format.js";
import * as icons from "../../../shared/icons.js";
import { isTest, summaryOf } from "../../session/check-status.js";
import { checkMark, violatedFirst } from "../../controls/checks.js";
import { divergenceOf } from "./divergence.js";
import type { Other } from "./fork.js";
import type { CurrentRun } from "../../session/current-run.js";
import type { SidePanel } from "../../controls/side-panel.js";
import type { Playback } from "../../controls/playback.js";
import type { Shell } from "../../session/shell.js";

export interface SideBySideDeps {
  readonly shell: Shell;
  readonly run: CurrentRun;
  readonly panel: SidePanel;
  readonly playback: Playback;
}

/** What the comparison needs from the second run's player. */
export interface Twin extends HTMLElement {
  scenario: string;
  readonly session: Session | undefined;
  readonly view: View | undefined;
  /** Shows the instant of the player that leads. */
  follow(timeUs: number, isMoving: boolean): void;
}

/** These events of the second player must not reach the listeners of the first. */
const KEPT_EVENTS = ["ready", "event", "verdict", "end", "error"];

/** A narrower player shows one run at a time. The styles have the same limit. */
const BOTH_RUNS_PX = 1000;

export class SideBySide {
  readonly #deps: SideBySideDeps;
  readonly #other: Other;
  readonly #close: () => void;
  readonly #twin: Twin;
  #against = "";
  /** The scenario from which the second run's was made. */
  #source: string | undefined;
  #parting: Divergence | undefined;
  /** Which run a narrow player shows. */
  #showsOther: boolean;

  constructor(deps: SideBySideDeps, other: Other, close: () => void) {
    this.#close = close;
    this.#deps = deps;
    this.#other = other;
    this.#source = deps.run.session?.text;
    // After a fork, the next step is to act on this run.
    this.#showsOther = other.forkedUs === undefined;
    // The player's tag has another name in a widget than on the site.
    const twin: Twin = Reflect.construct(deps.shell.element.constructor, []);
    twin.className = "twin";
    twin.inert = true;
    twin.toggleAttribute("twin");
    twin.scenario = other.text;
    for (const name of KEPT_EVENTS) twin.addEventListener(name, (event) => event.stopPropagation());
    twin.addEventListener("ready", () => {
      this.follow();
      this.compare();
    });
    twin.addEventListener("update", () => deps.run.clock?.moves || this.#refresh());
    this.#twin = twin;
  }

  /** When the two runs diverge, in virtual µs. */
  get partingUs(): number | undefined {
    return this.#parting?.time;
  }

  /** Moves the second run to the current instant. */
  follow(): void {
    const { now = 0, moves = false } = this.#deps.run.clock ?? {};
    this.#twin.follow(now, moves);
  }

  /** Finds where the two runs diverge. The result is kept until either scenario changes. */
  compare(): void {
    this.#followEdit();
    const session = this.#deps.run.session;
    const beside = this.#twin.session;
    if (session === undefined || beside === undefined) return;
    const both = `${beside.text}\n${session.text}`;
    if (both !== this.#against) this.#parting = undefined;
    this.#against = both;
    // If one side is empty, that run's next event may not have been computed yet, so look again.
    if (this.#parting === undefined || this.#parting.here === "" || this.#parting.there === "")
      this.#parting = session.read((now) => beside.read((then) => divergenceOf(then, now)));
  }

  #followEdit(): void {
    const text = this.#deps.run.session?.text;
    if (text === undefined || text === this.#source) return;
    this.#source = text;
    const derived = this.#other.derive?.(text);
    if (derived !== undefined) this.#twin.scenario = derived;
  }

  /** The second player updates after the first, which then has to show the new checks. */
  #refresh(): void {
    this.compare();
    this.#deps.shell.requestUpdate();
  }

  template(): TemplateResult {
    const deps = this.#deps;
    const { title } = this.#other;
    const protocol = deps.run.view?.description.protocol.title ?? "";
    const ownTitle = deps.shell.phone ? texts.thisRunHeading : texts.thisRunOf(protocol);
    const [own, other] = [deps.run.view?.checks ?? [], this.#twin.view?.checks ?? []];
    return html`<section
      class=${this.#showsOther ? "fork shows-other" : "fork"}
      aria-label=${texts.sideBySideTitle(title)}
    >
      <div class="fork-head">
        ${this.#heading(ownTitle, own, false)} ${this.#heading(title, other, true)}
        <span class="panel-tools">
          <button class="plain to-panel" @click=${() => deps.panel.toggle(true)}>
            ${texts.showThePanel}
          </button>
          <button class="icon-button quiet" aria-label=${texts.close} @click=${() => this.#close()}>
            ${icons.close}
          </button>
        </span>
      </div>
      <div class="fork-other">
        <div class="twin-box" role="group" aria-label=${title} tabindex="0">${this.#twin}</div>
        <p class="parting" role="status">${this.#words()}</p>
      </div>
      ${checksTemplate(ownTitle, own)} ${checksTemplate(title, other)}
    </section>`;
  }

  #heading(title: string, checks: readonly CheckView[], isOther: boolean): TemplateResult {
    const isBad = checks.some((check) => check.status === "violated" && !isTest(check));
    const words = html`<strong>${title}</strong>
      <span class=${isBad ? "summary violated" : "summary"}
        >${checks.length === 0 ? nothing : summaryOf(checks.filter((check) => !isTest(check))).text}</span
      >`;
    if (this.#deps.shell.element.clientWidth >= BOTH_RUNS_PX)
      return html`<h2 class="fork-title">${words}</h2>`;
    const show = (): void => {
      this.#showsOther = isOther;
      this.#deps.shell.requestUpdate();
    };
    return html`<button
      class="fork-title"
      aria-pressed=${this.#showsOther === isOther}
      @click=${show}
    >
      ${words}
    </button>`;
  }

  #words(): TemplateResult {
    const parting = this.#parting;
    const { within, forkedUs } = this.#other;
    if (parting === undefined)
      return html`${forkedUs === undefined ? texts.sameSoFar : texts.forkedAt(clockText(forkedUs))}`;
    return html`${texts.runsDivergeAt}
      <button class="plain link" @click=${() => this.#deps.playback.seek(parting.time)}>
        ${clockText(parting.time)}</button
      >. ${texts.inThisRun} <strong>${parting.there || texts.nothingHappens}</strong>. ${within}:
      ${parting.here || texts.nothingHappens}.`;
  }
}

/** A run's checks in a few lines, the violated ones first. */
function checksTemplate(title: string, all: readonly CheckView[]): TemplateResult {
  const checks = violatedFirst(all.filter((check) => !isTest(check)));
  return html`<ul class="fork-checks" tabindex="0" aria-label=${texts.checksOf(title)}>
    ${checks.map((check) => html`<li class=${check.status}>${checkMark(check)}</li>`)}
  </ul>`;
}
