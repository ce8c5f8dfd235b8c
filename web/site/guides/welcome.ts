// The first screen: a bank whose cluster breaks and heals by itself until the visitor takes over. The poster in
// index.html has the same banner and panel for a browser without the engine.

import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import type { ActionView } from "../../engine/interface.js";
import type { HappensBefore } from "../../player/element/player.js";
import type { GoalTemplates, Guide } from "../../player/session/guide.js";
import { durationUs, findLine } from "../../shared/scenario-line.js";
import * as texts from "../../texts/site.js";
import { siteLinks } from "../common/footer.js";
import type { Visit } from "../common/visit.js";
import { hasBegunCourse } from "../course/places.js";
import { accountAt } from "./bank.js";
import HOME from "./home.hb?raw";

/** How long the cluster has a leader before the next action, in virtual µs. At the usual pace, that is
 * time enough to read a caption. */
const REST_US = 550_000;
const CRASH = "crash leader";
const CRASH_KEY = "C";

const isRestart = ({ action }: { action: string }): boolean => action.startsWith("restart ");

/** The cluster opens at its only timed caption, where the poster shows it. */
const OPENING_US = durationUs(findLine(HOME, "at")?.time?.text ?? "") ?? 0;

export function homeVisit(lab: HappensBefore): Visit {
  const arrived = (): void =>
    lab.whenOpen(() => {
      // The captions are far enough apart, so the picture never has to stand still or hurry.
      if (lab.clock) Object.assign(lab.clock, { waitsForCaptions: false, skipsQuiet: false });
    });
  lab.addEventListener("update", demonstrate);
  const opening = { timeUs: OPENING_US, playing: true };
  return { guide: new Welcome(lab), scenario: HOME, opening, arrived };
}

function demonstrate(this: HappensBefore): void {
  if (this.guide instanceof Welcome) this.guide.demonstrate();
}

class Welcome implements Guide {
  readonly label = texts.overviewTab;
  readonly summary = texts.shortTagline;
  readonly next = undefined;
  readonly isPlain = true;
  readonly under = texts.whyTheBankHasStopped;

  readonly #lab: HappensBefore;
  readonly #hasBegun = hasBegunCourse();
  /** The scenario as the demonstration has left it. */
  #shown = HOME;
  #dueUs = OPENING_US + REST_US;

  constructor(lab: HappensBefore) {
    this.#lab = lab;
  }

  get isDemonstrating(): boolean {
    return this.#lab.scenario === this.#shown;
  }

  /** How many servers are down and how many there are, if the rest are no majority. */
  get #outage(): { down: number; all: number } | undefined {
    const { session, view, stage } = this.#lab;
    if (!view?.actions.some(isRestart)) return undefined;
    const servers = stage?.picture?.nodes.filter(({ server }) => server) ?? [];
    const isDown = ({ name }: { name: string }): boolean =>
      new Map(session?.read((engine) => engine.inspect(name))?.fields).get("status") === "down";
    const [down, all] = [servers.filter(isDown).length, servers.length];
    return down > 0 && 2 * down >= all ? { down, all } : undefined;
  }

  get headline(): string | undefined {
    const outage = this.#outage;
    return outage && texts.bankHasStopped(outage.down, outage.all);
  }

  /** The visitor can go on crashing leaders until no majority is left. Then only a restart helps. */
  arrange(actions: readonly ActionView[]): ActionView[] {
    const others = actions.filter(({ key }) => key !== CRASH_KEY);
    if (this.#outage) return actions.filter(isRestart);
    if (others.length === actions.length) return others;
    const awaited = { label: texts.crashTheLeader, action: CRASH, key: CRASH_KEY, resolved: "" };
    return [actions.find(({ action }) => action === CRASH) ?? awaited, ...others];
  }

  /** Crashes the leader or restarts it, if that is due. Call this after each update of the player. */
  demonstrate(): void {
    const { session, view, time, isPanelOpen } = this.#lab;
    if (!session?.clock.moves || isPanelOpen || !this.isDemonstrating) return;
    const offered = view?.actions ?? [];
    if (offered.every(({ action }) => action !== CRASH))
      this.#dueUs = Math.max(this.#dueUs, time + REST_US);
    if (time < this.#dueUs) return;
    const action = offered.find(isRestart)?.action ?? CRASH;
    this.#dueUs = time + REST_US;
    session.demonstrate(action);
    this.#shown = session.text;
  }

  banner(): TemplateResult {
    return html`<div class="welcome">${this.#waysTemplate()}${this.#accountTemplate()}</div>`;
  }

  /** A screen reader hears when the state changes, but only once the visitor has taken over. */
  #accountTemplate(): TemplateResult {
    const { session, view } = this.#lab;
    const account = session?.read((engine) => accountAt(engine.operations(), engine.time()));
    const hasLeader = view?.actions.some(({ action }) => action === CRASH);
    const state = this.#outage ? "stopped" : hasLeader && account?.isServed ? "working" : "waiting";
    return html`<div class="account" data-state=${account ? state : nothing}>
      <p class="account-balance">${texts.yourBalance} <b>${texts.balance(account?.dollars)}</b></p>
      <p class="account-state" aria-live=${this.isDemonstrating ? "off" : "polite"}>
        ${texts.bankStates[state]}
      </p>
    </div>`;
  }

  #waysTemplate(): TemplateResult {
    return html`<div class="banner">
      <p><strong>${texts.shortTagline}</strong> <span>${texts.whatThisIs}</span></p>
      <nav aria-label=${texts.waysOn}>
        <a href="#start" class=${this.#outage ? "urged" : ""}
          >${this.#hasBegun ? texts.continueLearning : texts.startLearning}</a
        >
        <a href="#design">${texts.designYourOwnSystem}</a>
        <a href="#test-your-code">${texts.testYourOwnCode}</a>
      </nav>
    </div>`;
  }

  content(goals: GoalTemplates): TemplateResult {
    return html`<h2 class="guide-title">${texts.welcomeHeading}</h2>
      <p class="guide-text">${texts.welcomeText}</p>
      ${goals.section()}
      <section>
        <ul class="guide-links">
          <li>
            <a href="#scenarios">${texts.allScenarios}</a>
            <p>${texts.welcomeScenariosText}</p>
          </li>
          <li>
            <a href="#glossary">${texts.glossary}</a>
            <p>${texts.welcomeGlossaryText}</p>
          </li>
        </ul>
      </section>
      ${siteLinks()}`;
  }
}
