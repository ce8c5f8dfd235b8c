// The custom element `<happens-before-history>`, which checks a history file and shows the verdict
// with a picture that explains it. The check runs in a worker, the picture is a canvas, and the
// side panel gives the same information as text.

import * as texts from "#texts";
import { html, LitElement, nothing } from "lit";
import type { PropertyValues, TemplateResult } from "lit";
import PICTURE_STYLE from "../generated/picture.css?inline";
import * as icons from "../shared/icons.js";
import { acceptDrops, chooseFile } from "../engine/recording.js";
import { controlStyles } from "../player/controls/styles.js";
import { BadFile, Check } from "./check.js";
import type { Found } from "./check.js";
import type { Asking, Choices, Log, LogReading, Look, Picture, Progress } from "./interface.js";
import { panelTemplate } from "./panel.js";
import type { PanelHost } from "./panel.js";
import { PictureView } from "./picture-view.js";
import { NONE, Rows } from "./rows.js";
import { crowded, hasTimes, keysInOrder, onlyBad } from "./scene.js";
import { historyStyles } from "./styles.js";
import { emptyTemplate, executionsTemplate, failedTemplate, workingTemplate } from "./states.js";
import type { StatesHost } from "./states.js";
import { toolsTemplate, zoomTemplate } from "./tools.js";
import { refusalOf, spokenText, verdictOf } from "./words.js";
import type { Tone } from "./words.js";

type State = "empty" | "working" | "decided" | "failed" | "executions";

const ACCEPTED = ".edn,.json,.jsonl,.txt,.log";
const NO_ORDER = new Uint32Array(0);
const MARKS: Record<Tone, unknown> = {
  good: icons.tick,
  bad: icons.octagon,
  unknown: icons.unknown,
  none: icons.pending,
};

/** Shows the check of a history: its verdict, picture and side panel. */
export class HistoryView extends LitElement implements PanelHost, StatesHost {
  static override styles = [controlStyles, historyStyles];

  readonly #check = new Check();
  #state: State = "empty";
  #file: File | undefined;
  #log: Log | undefined;
  #progress: Progress | undefined;
  #stopped = false;
  #found: Found | undefined;
  #failure: unknown;
  #view: PictureView | undefined;
  #spoken = "";
  /** Incremented each time a file is opened, so that stale replies can be discarded. */
  #generation = 0;

  row = NONE;
  pinned = false;
  look: Look | undefined;
  key: number | undefined;
  order = 0;
  taken: ArrayLike<number> = NO_ORDER;
  cycle = 0;
  edge = 0;
  page = 0;
  listOpen = false;
  ofRun = false;
  asking: Asking = {};
  logReading: LogReading = {};
  #only = false;
  /** Whether the user chose a time axis. If unset, it is used only for a simulated run. */
  #timed: boolean | undefined;
  /** The user's choice of whether processes share lanes. The default depends on their number. */
  #packed: boolean | undefined;
  readonly #theme = new MutationObserver(() => this.#view?.themeChanged());
  readonly #darkSystem = window.matchMedia("(prefers-color-scheme: dark)");

  get picture(): Picture {
    if (this.#found === undefined) throw new Error(texts.noPictureYet);
    return this.#found.picture;
  }

  get hasFile(): boolean {
    return this.#file !== undefined;
  }

  get rows(): Rows {
    return this.#found?.rows ?? new Rows([]);
  }

  // ---- Opening a file ---------------------------------------------------------------------

  /**
   * Checks a file and shows the result. `ofRun` marks it as the history of the player's current
   * run, and `operation` is the row to select.
   */
  async open(file: File, ofRun = false, operation?: number): Promise<void> {
    this.ofRun = ofRun;
    this.asking = {};
    this.logReading = {};
    this.dispatchEvent(new CustomEvent("opened", { detail: file }));
    await this.#open(file, () => this.#check.open(file, this.asking));
    if (operation !== undefined && this.#state === "decided" && operation < this.rows.length)
      await this.#choose(operation, true);
  }

  async #open(file: File, opened: () => Promise<Log | undefined>): Promise<void> {
    const generation = ++this.#generation;
    this.#check.stop();
    this.#file = file;
    this.#found = undefined;
    this.#progress = undefined;
    this.#resetView();
    this.#state = "working";
    this.requestUpdate();
    try {
      const log = await opened();
      if (generation !== this.#generation) return;
      if (log === undefined) await this.#run(generation);
      else this.#show(log);
    } catch (error: unknown) {
      if (generation === this.#generation) this.#fail(error);
    }
  }

  /**
   * Passes a log with vector clocks to the player, first asking which execution to show if needed.
   */
  #show(log: Log): void {
    if (log.executions.length > 1 && this.logReading.execution === undefined) {
      this.#log = log;
      this.#state = "executions";
      this.requestUpdate();
      return;
    }
    const file = new File([log.recording], `${this.#name}.jsonl`);
    this.dispatchEvent(new CustomEvent("recording", { detail: file }));
  }

  readAs(asking: Asking): void {
    this.asking = asking;
    const file = this.#file;
    if (file) void this.#open(file, () => this.#check.open(file, asking));
  }

  readLog(reading: LogReading): void {
    this.logReading = reading;
    const file = this.#file;
    if (file) void this.#open(file, () => this.#check.readLog(file, reading));
  }

  get #name(): string {
    return this.#file?.name ?? "";
  }

  get choices(): Choices {
    return this.#check.choices;
  }

  get known(): Record<keyof Asking, string> | undefined {
    return this.#found?.picture.report;
  }

  #resetView(): void {
    this.row = NONE;
    this.pinned = false;
    this.look = undefined;
    this.order = 0;
    this.taken = NO_ORDER;
    this.cycle = 0;
    this.edge = 0;
    this.page = 0;
    this.#only = false;
    this.#packed = undefined;
    this.#timed = undefined;
  }

  async #run(generation: number): Promise<void> {
    this.#state = "working";
    this.#stopped = false;
    this.requestUpdate();
    await this.#check.run((progress) => {
      this.#progress = progress;
      this.requestUpdate();
    });
    const found = await this.#check.found();
    if (generation !== this.#generation) return;
    // The user never sees the file of a run's history, so call its positions events, not lines.
    this.#found = this.ofRun ? { ...found, picture: { ...found.picture, unit: "event" } } : found;
    this.#state = "decided";
    const { bad } = found.picture;
    this.key = keysInOrder(found.picture)[0];
    this.#spoken = verdictOf(found.picture, this.#stopped).title;
    this.requestUpdate();
    await this.updateComplete;
    await this.#layOut();
    if (bad) await this.#choose(bad.operation, true);
  }

  #fail(error: unknown): void {
    this.#state = "failed";
    this.#failure = error;
    // After a crash the checker's state is unreliable, so do not reuse it for another file.
    if (!(error instanceof BadFile)) this.#check.dismiss();
    this.requestUpdate();
  }

  #guarded(work: Promise<unknown>): void {
    const generation = this.#generation;
    work.catch((error: unknown) => {
      if (generation === this.#generation) this.#fail(error);
    });
  }

  stop(): void {
    this.#stopped = true;
    this.#check.stop();
  }

  async #spendMore(): Promise<void> {
    // A search that the user stopped still has budget left.
    if (!this.#stopped) await this.#check.raise();
    await this.#run(this.#generation);
  }

  // ---- The picture ------------------------------------------------------------------------

  async #layOut(keep = false): Promise<void> {
    const found = this.#found;
    if (found === undefined || this.#view === undefined) return;
    const { bad } = found.picture;
    const only = this.#only && bad ? onlyBad(bad) : undefined;
    const packed = this.#packed ?? crowded(found.rows, this.key);
    const choice = { key: this.key, only, packed, timed: this.timed ?? false };
    this.#view.show({ ...found, choice, order: this.order }, keep);
    await this.#join();
  }

  /** Draws the line through the operations of each visible key, in linearization order. */
  async #join(): Promise<void> {
    const view = this.#view;
    const scene = view?.scene;
    for (const { key } of scene?.bands ?? []) {
      const order = await this.#orderOf(key);
      // The scene may have been replaced during the await.
      if (view?.scene !== scene) return;
      view?.join(key, order);
      if (key === this.key) this.taken = order;
    }
    this.requestUpdate();
  }

  async #orderOf(key: number): Promise<ArrayLike<number>> {
    const { bad } = this.picture;
    if (bad?.key !== key) return this.#check.order(key);
    return bad.orders[this.order]?.operations ?? NO_ORDER;
  }

  choose(row: number): void {
    this.#guarded(this.#choose(row));
  }

  async #choose(row: number, centred = false): Promise<void> {
    this.pinned = row !== NONE;
    if (row !== NONE && !this.#view?.scene?.has(row)) {
      this.key = this.rows.key[row];
      this.#only = false;
      await this.#layOut();
    }
    this.#view?.mark(row, centred);
    await this.#lookAt(row);
    const { look } = this;
    if (row === NONE) await this.#join();
    else if (look?.place) this.#view?.join(this.rows.key[row] ?? 0, look.order);
    const refusal = refusalOf(this.picture.bad, this.order, row);
    this.#spoken = row === NONE ? "" : spokenText(this.picture, this.rows, row, look, refusal);
    this.requestUpdate();
  }

  async #lookAt(row: number): Promise<void> {
    this.row = row;
    const look = row === NONE ? undefined : await this.#check.look(row);
    if (this.row !== row) return;
    this.look = look;
    this.requestUpdate();
  }

  #hover(row: number): void {
    if (this.pinned || this.#found === undefined) return;
    this.#guarded(this.#lookAt(row));
  }

  chooseKey(key: number | undefined): void {
    this.key = key;
    this.page = 0;
    this.#only = false;
    this.#guarded(this.#showKey());
  }

  async #showKey(): Promise<void> {
    await this.#choose(NONE);
    const laidOut = this.#layOut();
    // Zoom out when all keys are shown.
    if (this.key === undefined) this.#view?.fit();
    await laidOut;
  }

  chooseOrder(order: number): void {
    this.order = order;
    this.#guarded(this.#layOut(true));
  }

  chooseCycle(cycle: number): void {
    this.cycle = cycle;
    this.chooseEdge(0);
  }

  chooseEdge(edge: number): void {
    this.edge = edge;
    this.requestUpdate();
  }

  turn(page: number): void {
    this.page = page;
    this.requestUpdate();
  }

  openList(open: boolean): void {
    if (open === this.listOpen) return;
    this.listOpen = open;
    this.requestUpdate();
  }

  toRun(row: number): void {
    // A run's history lists all operations in request order, so the row is the operation's index.
    this.dispatchEvent(new CustomEvent("operation", { detail: row }));
  }

  #toFirstError(): void {
    const { bad } = this.picture;
    if (bad === null) return;
    this.#guarded(this.#choose(bad.operation, true));
    this.#view?.canvas.focus();
  }

  #toggleOnly(): void {
    const { bad } = this.picture;
    if (bad === null) return;
    this.#only = !this.#only;
    this.key = bad.key;
    this.#guarded(this.#layOut().then(() => this.#choose(bad.operation, true)));
  }

  /** Whether the axis is time, or undefined if the file has no timestamps. */
  get timed(): boolean | undefined {
    return hasTimes(this.rows) ? (this.#timed ?? this.ofRun) : undefined;
  }

  toggleTimed(): void {
    this.#timed = !(this.timed ?? false);
    this.#guarded(this.#layOut().then(() => this.#view?.mark(this.row, true)));
  }

  togglePacked(): void {
    this.#packed = !(this.#view?.scene?.packed ?? false);
    this.#guarded(this.#layOut(true).then(() => this.#view?.mark(this.row)));
  }

  // ---- Lifecycle --------------------------------------------------------------------------

  override connectedCallback(): void {
    super.connectedCallback();
    this.#theme.observe(document.documentElement, { attributeFilter: ["data-theme"] });
    this.#darkSystem.addEventListener("change", this.#onTheme);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#theme.disconnect();
    this.#darkSystem.removeEventListener("change", this.#onTheme);
    this.#view?.close();
    this.#check.dismiss();
  }

  readonly #onTheme = (): void => this.#view?.themeChanged();

  protected override firstUpdated(): void {
    const root = this.shadowRoot;
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(PICTURE_STYLE);
    if (root) root.adoptedStyleSheets = [sheet, ...root.adoptedStyleSheets];
    acceptDrops(this, (file) => void this.open(file));
    void document.fonts.ready.then(() => this.#view?.themeChanged());
  }

  protected override updated(_changed: PropertyValues): void {
    const canvas = this.shadowRoot?.querySelector("canvas");
    const probe = this.shadowRoot?.querySelector<HTMLElement>(".probe");
    if (!canvas || !probe) {
      this.#view?.close();
      this.#view = undefined;
    } else if (this.#view?.canvas !== canvas) {
      this.#view?.close();
      this.#view = new PictureView(canvas, probe, {
        hover: (row) => this.#hover(row),
        choose: (row) => this.choose(row),
      });
    }
  }

  /**
   * Focuses the sheet, so that keyboard and screen reader users continue here after leaving the
   * run.
   */
  override focus(): void {
    this.shadowRoot?.querySelector<HTMLElement>(".sheet")?.focus({ preventScroll: true });
  }

  chooseFile(): void {
    chooseFile((file) => void this.open(file), ACCEPTED);
  }

  #close(): void {
    this.dispatchEvent(new CustomEvent("close"));
  }

  // ---- Rendering --------------------------------------------------------------------------

  protected override render(): TemplateResult {
    return html`<div class="sheet ${this.#state}" tabindex="-1">
      <header class="head">
        <a class="brand" href="./" aria-label=${texts.homePage}>${icons.mark}</a>
        <h1>${this.#name === "" ? texts.checkAHistory : this.#name}</h1>
        <div class="head-tools">
          ${
            this.#state === "decided"
              ? html`<button class="button" @click=${() => this.chooseFile()}>
                  ${texts.openAnother}
                </button>`
              : nothing
          }
          <button class="button" @click=${() => this.#close()}>
            <span>${texts.backToTheRun}</span
            ><span class="wide-only">${texts.backToTheRunWhere}</span>
          </button>
        </div>
      </header>
      ${this.#body()}
      <div class="unseen" role="status">${this.#spoken}</div>
      <div class="probe" aria-hidden="true"></div>
    </div>`;
  }

  #body(): TemplateResult {
    if (this.#state === "empty") return emptyTemplate(this);
    if (this.#state === "working") return workingTemplate(this, this.#progress);
    if (this.#state === "decided") return this.#decidedTemplate();
    if (this.#state === "executions" && this.#log)
      return executionsTemplate(this, this.#name, this.#log);
    return failedTemplate(this, this.#name, this.#failure);
  }

  #decidedTemplate(): TemplateResult {
    const { picture } = this;
    const verdict = verdictOf(picture, this.#stopped);
    const tools = {
      stopped: this.#stopped,
      only: this.#only,
      spendMore: () => this.#guarded(this.#spendMore()),
      toFirstError: () => this.#toFirstError(),
      toggleOnly: () => this.#toggleOnly(),
    };
    return html`<div class="verdict ${verdict.tone}">
        <span class="mark-of">${MARKS[verdict.tone]}</span>
        <div>
          <h2 class="big">${verdict.title}</h2>
          <p class="under">${verdict.under}</p>
        </div>
        <div class="tools">${toolsTemplate(tools, verdict.tone, picture)}</div>
      </div>
      <div class="field">
        <div class="canvas-box">
          <canvas
            tabindex="0"
            role="application"
            aria-label=${texts.pictureOfTheHistory}
            aria-description=${texts.historyPictureKeys}
          ></canvas>
        </div>
        ${zoomTemplate(this, this.#view)}
      </div>
      <aside class="side" aria-label=${texts.detailsHeading}>${panelTemplate(this)}</aside>`;
  }
}
