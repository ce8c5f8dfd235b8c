// The dialog that searches for a seed that violates a check, and then shrinks the scenario. It
// loads on demand. Workers do the searching and shrinking; this file directs them and shows their
// progress.

import * as texts from "#texts";
import { html, nothing } from "lit";
import type { TemplateResult } from "lit";
import { withoutFingerprints } from "../../../shared/fingerprints.js";
import { withEnd } from "../../../engine/builds.js";
import { Refused } from "../../../engine/engine.js";
import type { Answer } from "./explore-job.js";
import { startWorkerPool } from "./worker-pool.js";
import type { Searcher } from "./worker-pool.js";
import { readSetting } from "../../scenario/setting-lines.js";
import type { Progress } from "../../../engine/interface.js";
import { paced } from "../../../engine/worker-client.js";
import type { CurrentRun } from "../../session/current-run.js";
import type { Dialogs } from "../../controls/dialogs.js";
import type { Toast } from "../../controls/toast.js";
import type { Edits } from "../../controls/edits.js";
import type { Playback } from "../../controls/playback.js";
import type { Shell } from "../../session/shell.js";
import { hasLine, keywordIn } from "../../../shared/scenario-line.js";

export interface ExplorationDeps {
  readonly shell: Shell;
  readonly run: CurrentRun;
  readonly toast: Toast;
  readonly dialogs: Dialogs;
  readonly playback: Playback;
  readonly edits: Edits;
}

/** How many smaller scenarios the first request tries. */
const FIRST_SHRINKS = 8;

type Stage = "ready" | "starting" | "searching" | "shrinking" | "done" | "stopped" | "broken";

type Open = NonNullable<Answer["open"]>;

/** Whether a claim is a line that must hold with every seed. An `expect` line describes one run. */
const isInvariant = (claim: string): boolean => ["always", "never"].includes(keywordIn(claim));

/** Without a bug the search will probably never end, which the user should know. */
function noBugTemplate(run: CurrentRun): TemplateResult | typeof nothing {
  return run.view?.description.bugs.length === 0
    ? html`<p>${texts.expectNoViolation}</p>`
    : nothing;
}

const sizeText = (size: Progress["now"] | undefined): string =>
  texts.scenarioSize(size?.lines ?? 0, size?.drawn ?? 0);

/** One search, from the Search button to the shrunk scenario. */
export class Exploration {
  readonly #deps: ExplorationDeps;
  #stage: Stage = "ready";
  /** Intensity of the chaos to add; empty adds none. */
  #chaos = "";
  #pool: Searcher[] = [];
  /** The worker that found the seed, which also does the shrinking. */
  #finder: Searcher | undefined;
  #next = 1;
  #tried = 0;
  /** What each worker's seeds have left open. */
  readonly #open = new Map<Searcher, Open>();
  #begunMs = 0;
  #seed = 0;
  #check = "";
  #text = "";
  #progress: Progress | undefined;
  #problem = "";

  constructor(deps: ExplorationDeps) {
    this.#deps = deps;
  }

  /** Dismisses all workers, and keeps the best result so far. */
  stop(): void {
    for (const searcher of this.#pool) searcher.dismiss();
    this.#pool = [];
    if (this.#stage === "shrinking" && this.#progress !== undefined) this.#stage = "done";
    else if (this.#stage !== "done") this.#stage = "stopped";
  }

  async #start(): Promise<void> {
    const text = this.#scenarioToSearch();
    if (text === undefined) return;
    this.#stage = "starting";
    this.#deps.shell.requestUpdate();
    try {
      const pool = await startWorkerPool(text);
      if (this.#isStopped()) {
        for (const searcher of pool) searcher.dismiss();
        return;
      }
      this.#pool = pool;
      this.#stage = "searching";
      this.#begunMs = performance.now();
      await Promise.all(pool.map((searcher) => this.#search(searcher)));
      if (this.#isShrinking()) await this.#shrink();
    } catch (error: unknown) {
      this.#problem = error instanceof Error ? error.message : "";
      this.stop();
      this.#stage = "broken";
    }
    this.#deps.shell.requestUpdate();
  }

  // These are methods because the stage changes across `await`, which the compiler's narrowing
  // ignores.
  #isStopped(): boolean {
    return this.#stage === "stopped";
  }

  #isShrinking(): boolean {
    return this.#stage === "shrinking";
  }

  /** The scenario up to at least the instant on screen, with chaos added if the user asked for it. */
  #scenarioToSearch(): string | undefined {
    const { clock, session } = this.#deps.run;
    clock?.settle();
    const line = `chaos intensity=${this.#chaos}`;
    const text = this.#chaos === "" ? session?.text : session?.read((it) => it.with_chaos(line));
    return text && session && withEnd(text, session.lengthToAnswer());
  }

  /** Has one worker try seeds until any worker finds a violation. */
  async #search(searcher: Searcher): Promise<void> {
    let count = 1;
    while (this.#stage === "searching") {
      const from = this.#next;
      this.#next += count;
      const begunMs = performance.now();
      const { seed, open } = await searcher.ask({ kind: "search", from, count });
      if (this.#stage !== "searching") return;
      if (open) this.#open.set(searcher, open);
      this.#tried += seed === undefined ? count : seed - from + 1;
      if (seed !== undefined) {
        this.#seed = seed;
        this.#stage = "shrinking";
        this.#finder = searcher;
      }
      count = paced(count, performance.now() - begunMs, searcher.sliceMs);
      this.#deps.shell.requestUpdate();
    }
  }

  async #shrink(): Promise<void> {
    const searcher = this.#finder;
    if (searcher === undefined) return;
    for (const other of this.#pool) if (other !== searcher) other.dismiss();
    this.#check = (await searcher.ask({ kind: "begin", seed: this.#seed })).check ?? "";
    let most = FIRST_SHRINKS;
    while (this.#stage === "shrinking") {
      const begunMs = performance.now();
      const { shrunk } = await searcher.ask({ kind: "shrink", most });
      if (this.#stage !== "shrinking" || shrunk === undefined) return;
      this.#progress = shrunk.progress;
      this.#text = shrunk.text;
      if (shrunk.progress.over) this.stop();
      most = paced(most, performance.now() - begunMs, searcher.sliceMs);
      this.#deps.shell.requestUpdate();
    }
  }

  template(): TemplateResult {
    if (this.#stage === "ready") return this.#readyTemplate();
    if (this.#stage === "shrinking" || this.#stage === "done") return this.#shrinkTemplate();
    if (this.#stage === "broken")
      return html`<p role="alert">${texts.searchStoppedBy(this.#problem)}</p>`;
    return this.#searchTemplate();
  }

  #readyTemplate(): TemplateResult {
    const has = hasLine(this.#deps.run.view?.text ?? "", "chaos");
    return html`<p>${texts.exploreHelp}</p>
      ${noBugTemplate(this.#deps.run)}
      ${
        has
          ? nothing
          : html`<label class="field"
              >${texts.faults}
              <select
                @change=${(event: Event) => {
                  if (event.target instanceof HTMLSelectElement) this.#chaos = event.target.value;
                }}
              >
                <option value="" selected>${texts.onlyOwnFaults}</option>
                <option value="2">${texts.andChaosLight}</option>
                <option value="5">${texts.andChaosSteady}</option>
                <option value="8">${texts.andChaosHeavy}</option>
              </select>
            </label>`
      }
      <div class="dialog-tools">
        <button class="button filled" @click=${() => void this.#start()}>${texts.search}</button>
      </div>`;
  }

  #searchTemplate(): TemplateResult {
    const seconds = (performance.now() - this.#begunMs) / 1000;
    const rate = this.#tried > 0 && seconds > 0 ? Math.round(this.#tried / seconds) : 0;
    const stopped = this.#stage === "stopped";
    // The search may have been stopped after it found a seed, but before shrinking gave a result.
    const found = this.#finder !== undefined;
    const held = rate > 0 ? texts.seedsHoldAtRate(this.#tried, rate) : texts.seedsHold(this.#tried);
    const result = this.#isUnknown ? texts.searchIsUnknown(this.#tried) : held;
    return html`<p class="lead" role="status">${found ? this.#foundText() : result}</p>
      ${
        stopped
          ? found
            ? nothing
            : html`<p>${texts.onlyTheseSeedsHold}</p>`
          : html`<p class="dim">${this.#poolText()}</p>`
      }
      ${found ? nothing : [this.#openTemplate(), noBugTemplate(this.#deps.run)]}
      <div class="dialog-tools">
        ${
          stopped
            ? html`<button class="button" @click=${() => this.#deps.dialogs.close()}>
                ${texts.close}
              </button>`
            : html`<button class="button filled" @click=${() => this.#halt()}>
                ${texts.stop}
              </button>`
        }
      </div>`;
  }

  /** What the seeds so far have left open. One worker that judges a claim is enough. */
  get #gaps(): Open {
    const all = [...this.#open.values()];
    const { notJudged = [], skipsLines = false } = all[0] ?? {};
    return {
      notJudged: notJudged.filter((it) => all.every((own) => own.notJudged.includes(it))),
      skipsLines,
      unknownSeeds: all.reduce((sum, { unknownSeeds }) => sum + unknownSeeds, 0),
    };
  }

  get #isUnknown(): boolean {
    const { notJudged, unknownSeeds } = this.#gaps;
    return (
      unknownSeeds > 0 || notJudged.some(isInvariant) || (this.#isStopped() && this.#tried === 0)
    );
  }

  #openTemplate(): TemplateResult {
    const { notJudged, skipsLines, unknownSeeds } = this.#gaps;
    const why = skipsLines ? texts.searchSkipsLines : "";
    return html`${unknownSeeds > 0 ? html`<p>${texts.seedsWithoutAVerdict(unknownSeeds)}</p>` : nothing}
    ${notJudged.length > 0 ? html`<p class="dim">${texts.notJudgedWithAnySeed(notJudged)} ${why}</p>` : nothing}`;
  }

  #poolText(): string {
    const workers = this.#pool.length;
    if (workers === 0) return texts.gettingReady;
    return texts.workerCount(workers);
  }

  #foundText(): string {
    return this.#check === ""
      ? texts.seedBreaksIt(this.#shownSeed)
      : texts.seedBreaks(this.#shownSeed, this.#check);
  }

  /** The seed of the scenario that is shown. Shrinking may find one that fails sooner. */
  get #shownSeed(): number {
    return this.#text === "" ? this.#seed : Number(readSetting(this.#text, "seed") ?? 1);
  }

  #shrinkTemplate(): TemplateResult {
    const done = this.#stage === "done";
    const progress = this.#progress;
    return html`<p class="lead" role="status">${this.#foundText()}</p>
      ${
        progress === undefined
          ? html`<p class="dim">${texts.makingItSmaller}</p>`
          : html`<p>
              ${(done ? texts.shrunk : texts.shrinking)(sizeText(progress.before), sizeText(progress.now), progress.now.faults, progress.played)}
            </p>`
      }
      ${this.#shownSeed === this.#seed ? nothing : html`<p>${texts.firstFoundWith(this.#seed)}</p>`}
      ${this.#text === "" ? nothing : html`<pre class="would mono" tabindex="0">${withoutFingerprints(this.#text)}</pre>`}
      <div class="dialog-tools">
        ${
          done
            ? html`<button class="button filled" @click=${() => this.#openShrunkRun()}>
                ${texts.openShrunkRun}
              </button>`
            : html`<button class="button filled" @click=${() => this.#halt()}>
                ${progress === undefined ? texts.stop : texts.smallEnough}
              </button>`
        }
      </div>`;
  }

  #halt(): void {
    this.stop();
    this.#deps.shell.requestUpdate();
  }

  #openShrunkRun(): void {
    const { before, now } = this.#progress ?? {};
    const text = this.#text;
    this.#deps.dialogs.close();
    try {
      this.#deps.edits.replace(text);
      this.#deps.playback.seek(0);
      this.#deps.toast.show(texts.linesBecame(sizeText(before), sizeText(now)), true);
    } catch (error: unknown) {
      if (!(error instanceof Refused)) throw error;
      this.#deps.toast.show(error.message);
    }
  }
}
