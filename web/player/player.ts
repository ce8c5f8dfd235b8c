// The custom element `<happens-before>`: one run, on a stage, with everything around it that
// the attribute `lab` asks for. It joins the parts; what each part does stands in its file.

import * as texts from "#texts";
import { html, LitElement, nothing } from "lit";
import type { PropertyValues, TemplateResult } from "lit";
import type { CatalogueEntry, CheckView, Engine, Violation } from "./interface.js";
import PICTURE_STYLE from "../generated/picture.css?inline";
import { ActionBar } from "./actions.js";
import { Announcer } from "./announce.js";
import { CaptionKeeper } from "./caption.js";
import { checksTemplate } from "./checks.js";
import type { Clock } from "./clock.js";
import { dockTemplate, peekTemplate } from "./dock.js";
import { loadCatalogue } from "./catalogue.js";
import { engineSize, engineVersion, loadWhole, NeedsWhole, Refused, Stopped } from "./engine.js";
import { whenFetched } from "./fetched.js";
import { loadFirstEngine } from "./first-engine.js";
import { clockText } from "./format.js";
import { Handover } from "./handover.js";
import type { HandoverHost } from "./handover.js";
import { headerTemplate } from "./header.js";
import type { Host, Mode } from "./host.js";
import * as icons from "./icons.js";
import { CountersDoor } from "./counters-door.js";
import { Fork } from "./fork.js";
import { handleKey } from "./keys.js";
import { textOfChild } from "./opening.js";
import type { Opening } from "./opening.js";
import { aboutAction } from "./notes.js";
import { Overlays } from "./overlays.js";
import { pageAction } from "./page-actions.js";
import type { Moved } from "./places.js";
import type { Point } from "./geometry.js";
import { Pointer } from "./pointer.js";
import { firstDifference } from "./replay.js";
import { screen } from "./screen.js";
import { ScriptPane } from "./script.js";
import { LiveSession } from "./live-session.js";
import type { Session } from "./session.js";
import { Sparing } from "./sparing.js";
import type { LiveStage } from "./live-stage.js";
import { stageTemplate } from "./stage-template.js";
import type { StageState } from "./stage-template.js";
import { speakAs } from "../texts/speech.js";
import { styles } from "./styles.js";
import { Surface } from "./surface.js";
import { Surroundings } from "./surroundings.js";
import { acceptDrops, chooseFile, isRecording, readRecording, textIn } from "./recording.js";
import { goalsTemplate, keepReached } from "./goals.js";
import { Questions, questionTemplate } from "./question.js";
import { Talking } from "./talking.js";
import { recall, remember, ThemeChoice } from "./theme-choice.js";
import type { Timeline } from "./timeline.js";
import type { Tools } from "./tools.js";
import { Toast } from "./toast.js";
import { TranscriptDoor } from "./transcript-door.js";
import { readView } from "./view.js";
import type { View } from "./view.js";
import { Views } from "./views.js";
import {
  anotherSeed,
  redo,
  removeLine,
  retime,
  showGhost,
  showRetimed,
  undo,
  writeAction,
} from "./writing.js";
import { playheadLine } from "./words.js";

const LOOK_EVERY_MS = 100;
/** After that in one frame what can wait does: the next one is near. */
const BUSY_MS = 3;
const NOT_MOVED: Moved = new Map();

export class HappensBefore extends LitElement implements Host, HandoverHost {
  static override styles = styles;
  static override properties = {
    lab: { type: Boolean, reflect: true },
    panel: { type: Boolean, reflect: true },
    scenario: { attribute: false, noAccessor: true },
  };

  declare lab: boolean;
  /** Text, goals and checks stand beside the run; in the lab they always do. */
  declare panel: boolean;

  session: LiveSession | undefined;
  view: View | undefined;
  /** What hands take hold of; fetched after the first frames. */
  tools: Tools | undefined;
  /** The file of the recorded run on stage; nothing for a run of a text. */
  recording: File | undefined;
  phone = false;
  panelOpen = false;
  keysOn = recall("keys") !== "off";

  readonly #script = new ScriptPane(this);
  readonly #bar = new ActionBar();
  readonly #announcer = new Announcer();
  readonly #toast = new Toast(() => this.requestUpdate());
  readonly #pointer = new Pointer(this);
  readonly #caption = new CaptionKeeper();
  readonly overlays = new Overlays(this);
  readonly fork = new Fork(this);
  readonly #views = new Views(this);
  readonly #talking = new Talking(this);
  readonly #questions = new Questions();
  readonly #counters = new CountersDoor(this);
  readonly #transcript = new TranscriptDoor(this);
  readonly #theme = new ThemeChoice();
  readonly #surroundings = new Surroundings(this, {
    themeChanged: () => this.readTheme(),
    sightChanged: () => this.clock?.setVisible(this.#surroundings.visible),
    sizeChanged: () => this.#layout(),
  });

  readonly #handover = new Handover(this);

  #text: string | undefined;
  #opening: Opening = {};
  /** Commands that wait for a run. */
  #waiting: (() => void)[] = [];
  #surface: Surface | undefined;
  #lookedMs = 0;
  /** Where the clock is shown, as last rendered. */
  #clocks: Iterable<HTMLElement> = [];
  #stillReason = "";
  /** Grows with each run that is asked for: of two that are on their way the last one counts. */
  #asked = 0;
  #slow = false;
  #fromHere = false;

  constructor() {
    super();
    this.lab = false;
    this.panel = false;
  }

  // ---- The element's own interface -------------------------------------------------------

  /** The scenario's text. */
  get scenario(): string {
    return this.session?.text ?? this.#text ?? "";
  }

  set scenario(text: string) {
    this.open(text);
  }

  /** The instant shown, virtual µs. */
  get time(): number {
    return Math.floor(this.clock?.now ?? this.#opening.timeUs ?? 0);
  }

  set time(timeUs: number) {
    this.seek(timeUs);
  }

  /** Digest of the run at this instant, 16 hex digits. */
  get digest(): string {
    this.clock?.settle();
    return this.session?.read((engine) => engine.digest()) ?? "";
  }

  /** All checks as they stand at this instant. */
  get verdicts(): readonly CheckView[] {
    return this.session?.read((engine) => engine.checks()) ?? [];
  }

  /** Whether the run has come to its end. */
  get ended(): boolean {
    return this.session?.read((engine) => engine.ended()) ?? false;
  }

  get clock(): Clock | undefined {
    return this.session?.clock;
  }

  get stage(): LiveStage | undefined {
    return this.#surface?.stage;
  }

  get timeline(): Timeline | undefined {
    return this.#surface?.timeline;
  }

  /** Whether the stage or the space-time diagram is shown. */
  get mode(): Mode {
    return this.#views.mode;
  }

  show(mode: Mode): void {
    this.#views.show(mode);
  }

  play(): void {
    this.#whenReady(() => {
      this.#fromHere = false;
      this.clock?.play();
    });
  }

  pause(): void {
    this.#whenReady(() => this.clock?.pause());
  }

  /** Shows the instant of another player, which leads. */
  follow(timeUs: number): void {
    const { session, clock } = this;
    const target = Math.floor(timeUs);
    if (session === undefined || clock === undefined || target === Math.floor(clock.now)) return;
    if (target < clock.now) session.seek(target);
    else if (!this.ended) {
      clock.advanceTo(target);
      this.#frame(true);
    }
  }

  seek(timeUs: number): void {
    this.#whenReady(() => this.session?.seek(timeUs));
  }

  /** Shows in the space-time diagram what a client's operation came to. */
  showOperation(operation: number): void {
    this.#views.showOperation(operation);
  }

  showEvent(event: number): void {
    this.overlays.closeDialog();
    this.#views.showEvent(event);
  }

  step(): void {
    this.#whenReady(() => this.session?.step());
  }

  stepBack(): void {
    this.whenWhole(() => this.session?.stepBack());
  }

  /** Does an action now, by writing a line of the text. */
  apply(action: string): void {
    this.whenWhole(() => this.#write(action));
  }

  /** Opens a text. Throws nothing: a text that cannot be played is shown with its errors. */
  open(text: string, opening: Opening = {}): void {
    this.#asked += 1;
    this.recording = undefined;
    this.#text = text;
    this.#opening = opening;
    // Its Undo would be for another run.
    this.#toast.hide();
    if (this.#surface === undefined) return;
    if (this.#stillReason === "") this.#start();
    else void this.#comeBack();
  }

  /** The player stands again where only a note was left of it. */
  async #comeBack(): Promise<void> {
    this.#stillReason = "";
    this.show("stage");
    this.requestUpdate();
    await this.updateComplete;
    this.#makeParts();
    this.#start();
  }

  /** Plays the recorded run in a file, or opens the text in it; says what is wrong with it. What
   * holds no run is for the page around the player. */
  async openFile(file: File, opening: Opening = { playing: true }): Promise<void> {
    this.#asked += 1;
    const asked = this.#asked;
    try {
      const text = await textIn(file);
      if (asked !== this.#asked) return;
      if (text !== undefined) {
        this.loadText(text);
        return;
      }
      if (this.lab && !(await isRecording(file))) {
        this.#emit("history", { file });
        return;
      }
      const recording = await readRecording(file);
      if (asked !== this.#asked) {
        recording.free();
        return;
      }
      // As for any other run: first, so that a page can keep what is on stage.
      if (opening.playing) this.#emit("choose", { name: "" });
      this.recording = file;
      this.#text = recording.text();
      this.#opening = opening;
      this.#start(recording);
    } catch (error: unknown) {
      this.say(error instanceof Error ? error.message : texts.fileCannotBeRead(file.name));
    }
  }

  chooseRecording(): void {
    chooseFile((file) => void this.openFile(file));
  }

  checkHistory(whose: "clients" | "elsewhere", operation?: number): void {
    if (whose === "elsewhere") this.#emit("history", {});
    else
      this.whenWhole(() => {
        const text = this.session?.ask((engine) => engine.exported("jepsen")) ?? "";
        const file = new File([text], texts.whatClientsSawUpTo(clockText(this.time)));
        this.#emit("history", { file, ofRun: true, operation });
      });
  }

  // ---- Lifecycle -------------------------------------------------------------------------

  override connectedCallback(): void {
    super.connectedCallback();
    this.#text ??= textOfChild(this);
    void speakAs(this).then((changed) => changed && this.requestUpdate());
    this.#theme.apply(this.#themed);
    this.#surroundings.connect();
    this.#surroundings.observe(this.#surface?.sized ?? []);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    // Who only moves is back at once.
    queueMicrotask(() => this.isConnected || this.clock?.pause());
    this.#surroundings.disconnect();
  }

  protected override firstUpdated(): void {
    this.addEventListener("keydown", (event) => this.#onKey(event));
    acceptDrops(this, (file) => void this.openFile(file));
    void this.#load();
  }

  /** A button may go with its press: the focus stays in the player, where the keys are heard. */
  protected override update(changed: PropertyValues): void {
    const focused = this.shadowRoot?.activeElement;
    super.update(changed);
    if (focused && (!focused.isConnected || focused.matches(":disabled, [hidden]")))
      this.#focusFrame();
  }

  protected override updated(): void {
    this.overlays.rendered(this.root);
    this.#script.follow(this.root);
    this.#clocks = this.root.querySelectorAll<HTMLElement>(".clock-value");
    this.#tellTime();
    this.dispatchEvent(new Event("update"));
  }

  async #load(): Promise<void> {
    const slow = window.setTimeout(() => {
      this.#slow = true;
      this.requestUpdate();
    }, 1500);
    try {
      await loadFirstEngine();
    } catch (error: unknown) {
      console.error("happens-before: the engine cannot run here", error);
      this.#stillReason = texts.stillOnly;
      this.requestUpdate();
      return;
    } finally {
      window.clearTimeout(slow);
      this.#slow = false;
    }
    this.#adoptPictureStyle();
    this.#makeParts();
    if (this.#text === undefined || this.#text.trim() === "") {
      this.#text = undefined;
      this.#offerStarts();
      return;
    }
    this.#start();
  }

  #start(recording?: Engine): void {
    const text = this.#text ?? "";
    this.session?.dispose();
    this.#questions.forget(undefined);
    this.session = undefined;
    this.view = undefined;
    this.#script.drop();
    this.#script.ghost = undefined;
    this.fork.close();
    try {
      this.session = new LiveSession(text, screen, this.#listener, recording);
    } catch (error: unknown) {
      if (error instanceof NeedsWhole) void this.#handover.complete();
      else this.#onBadText(error, text);
      return;
    }
    const { timeUs = 0, paceUs = 0, playing = false, fromHere = false } = this.#opening;
    const places = this.#opening.places ?? NOT_MOVED;
    const clock = this.session.clock;
    clock.setReduced(this.#surroundings.reducedMotion);
    clock.setVisible(this.#surroundings.visible);
    if (paceUs > 0) clock.paceUs = paceUs;
    if (timeUs > 0) this.session.seek(timeUs);
    // Only the whole engine can draw nodes where a hand has put them.
    if (this.session.atBorder || (places.size > 0 && !this.session.complete)) {
      this.session = undefined;
      void this.#handover.complete();
      return;
    }
    this.#fromHere = fromHere;
    this.#surface?.reset(this.session, places);
    this.phone = this.clientWidth < 700;
    this.#jumped();
    if (playing && !this.#surroundings.reducedMotion) clock.play();
    const waiting = this.#waiting.splice(0);
    if (this.lab && document.activeElement === document.body) this.#focusFrame();
    if (this.session.atBorder) this.whenWhole(() => this.#ready());
    else this.#ready();
    for (const command of waiting) command();
    // Out of sight no frame is painted, and nothing is fetched until it is asked for.
    window.requestAnimationFrame(() => {
      window.requestAnimationFrame(() => void this.#handover.complete());
    });
    if (this.session.complete) void this.#fetchTools();
  }

  whenWhole(command: () => void): void {
    if (this.session) this.#handover.whenWhole(this.session, command);
    else this.#waiting.push(() => this.whenWhole(command));
  }

  #ready(): void {
    void this.#compare();
    this.#emit("ready", { time: this.time, digest: this.digest });
  }

  /** In the lab the player is the page: its keys work from the start. */
  #focusFrame(): void {
    this.root.querySelector<HTMLElement>(".frame")?.focus({ preventScroll: true });
  }

  /** A link says which digest its run had: when this engine plays it differently, say so. */
  async #compare(): Promise<void> {
    const made = this.#opening.made;
    if (made === undefined || made.digest === "" || made.digest === this.digest) return;
    const version = made.version === "" ? texts.anOlderVersion : made.version;
    const found = firstDifference(await loadWhole(), this.scenario, this.time, made.way);
    const how =
      found === undefined ? texts.playsDifferently : texts.differsFrom(clockText(found.differsUs));
    const words = texts.madeWith(version, engineVersion(), how);
    this.overlays.openDialog("differs", `${words}|${found?.sameUs ?? ""}`);
  }

  /** Nothing runs: four runs to start from. */
  #offerStarts(): void {
    whenFetched(this, loadCatalogue(), (entries) => {
      this.#starts = entries.slice(0, 4);
      this.requestUpdate();
    });
  }

  openWaiting(): void {
    // It may have left the page meanwhile.
    if (this.isConnected) this.#start();
  }

  refuseWaiting(error: unknown): void {
    this.#onBadText(error, this.#text ?? "");
  }

  adopted(session: Session): void {
    this.#surface?.adopt(session);
    void this.#fetchTools();
  }

  async #fetchTools(): Promise<void> {
    if (this.tools || this.hasAttribute("twin")) return;
    try {
      const { Tools } = await import("./tools.js");
      this.tools ??= new Tools(this);
      this.requestUpdate();
    } catch (error: unknown) {
      // Menus and the text do all of it, too.
      console.error("happens-before: nothing can be taken hold of", error);
    }
  }

  #onBadText(error: unknown, text: string): void {
    if (error instanceof Refused) {
      // Nothing is no mistake yet.
      this.#script.refuse(text, text.trim() === "" ? [] : error.diagnostics);
      this.#offerStarts();
      this.panelOpen = true;
      this.#emit("error", { message: error.message, diagnostics: error.diagnostics });
    } else {
      this.#stillReason = texts.engineStoppedTextSafe(
        error instanceof Stopped ? error.message : String(error),
      );
      this.#emit("error", { message: this.#stillReason });
    }
    this.requestUpdate();
  }

  #whenReady(command: () => void): void {
    if (this.session && !this.session.empty) command();
    else this.#waiting.push(command);
  }

  #emit(name: string, detail: unknown): void {
    this.dispatchEvent(new CustomEvent(name, { detail, bubbles: true, composed: true }));
  }

  get root(): ShadowRoot {
    return this.shadowRoot ?? this.attachShadow({ mode: "open" });
  }

  /** The style of the drawings comes from where the drawings come from. */
  #adoptPictureStyle(): void {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(PICTURE_STYLE);
    this.root.adoptedStyleSheets = [sheet, ...this.root.adoptedStyleSheets];
  }

  #makeParts(): void {
    const surface = new Surface(this.root, this);
    this.#surface = surface;
    this.#announcer.attach(this.root.querySelector<HTMLElement>(".announcer"));
    this.#pointer.attach(surface.ringBox);
    this.#surroundings.observe(surface.sized);
    void this.#awaitFonts();
  }

  async #awaitFonts(): Promise<void> {
    await document.fonts.ready;
    this.readTheme();
  }

  // ---- What the run tells ----------------------------------------------------------------

  readonly #listener = {
    frame: (happened: boolean) => this.#frame(happened),
    jumped: () => this.#jumped(),
    state: () => this.#settled(),
    violated: (violation: Violation) => {
      this.#settled();
      this.#announcer.announce(texts.violatedStatement(violation.statement));
    },
    ended: () => {
      this.#settled();
      this.#announcer.announce(texts.runEndsAt(clockText(this.time)));
    },
    incomplete: () => this.whenWhole(() => undefined),
  };

  /** Text and picture are older than the run. */
  #dirty = false;
  #stale = false;
  readonly #refreshing = new Sparing(0.15);
  /** Runs to start from when there is none. */
  #starts: readonly CatalogueEntry[] = [];

  #frame(happened: boolean): void {
    const begun = performance.now();
    if (happened) {
      this.#dirty = true;
      this.#stale = true;
    }
    // To see a crowd and to draw what has changed of it is work for two frames.
    const late = this.stage?.catchUp() ?? false;
    if (!late && this.#stale && this.#refreshing.due) {
      this.#refreshing.do(() => this.#refresh(true));
    }
    const busy = late || performance.now() - begun > BUSY_MS;
    if (!busy && begun - this.#lookedMs >= LOOK_EVERY_MS) {
      this.#lookedMs = begun;
      if (this.#dirty) {
        this.#look();
        return;
      }
      this.requestUpdate();
    }
    this.#draw(busy);
  }

  /** The clock goes or stands: nothing more may come that would show the rest. */
  #settled(): void {
    this.stage?.catchUp();
    if (this.#stale) this.#refresh();
    this.#look();
  }

  /** Time was moved by hand: nothing may glide. */
  #jumped(): void {
    this.dataset["still"] = "";
    this.stage?.forget();
    this.#refresh();
    this.#look();
    this.#draw();
    window.requestAnimationFrame(() => {
      window.requestAnimationFrame(() => delete this.dataset["still"]);
    });
  }

  /** Takes from the engine what is drawn. */
  #refresh(mayWait = false): void {
    if (this.session === undefined || this.#surface === undefined) return;
    this.#stale = false;
    const labels = this.#surface.refresh(this.session, mayWait);
    this.#views.take();
    const playing = this.clock?.playing ?? false;
    this.#announcer.nodes(labels, playing);
    // On its own page nobody listens.
    if (playing && !this.lab)
      for (const text of labels) this.#emit("event", { time: this.time, text });
  }

  /** Reads what is text, at most ten times a second while playing. */
  #look(): void {
    if (this.session === undefined) return;
    if (this.session.empty) {
      this.view = undefined;
      this.requestUpdate();
      return;
    }
    const before = this.view;
    this.view = readView(this.session, before) ?? this.view;
    const nodes = this.view?.description.nodes;
    if (before && nodes?.join() !== before.description.nodes.join()) {
      this.#surface?.reset(this.session, this.places);
      this.#refresh();
    }
    this.#surface?.look(this.session);
    this.#views.look();
    this.fork.compare();
    this.#dirty = false;
    this.#lookedMs = performance.now();
    this.#tell(before, this.view);
    if (this.view) {
      const asked = this.lab && !this.#talking.on;
      this.#questions.see(this.view.beats, this.session.clock, asked);
    }
    this.requestUpdate();
    // A crowd takes long to paint, and nobody sees when it stands for one frame.
    if (!this.clock?.moves || !this.stage?.crowded) this.#draw(true);
  }

  #guess(answer: string | undefined): void {
    this.#questions.answer(answer, this.clock);
    this.play();
    this.requestUpdate();
  }

  #tell(before: View | undefined, view: View | undefined): void {
    if (view === undefined) return;
    const { spoken } = view.beats;
    const known = before?.beats.spoken ?? [];
    const beat = spoken.at(-1);
    if (beat && (spoken.length > known.length || beat.time !== known.at(-1)?.time)) {
      this.#announcer.announce(beat.text);
      // Several may have been spoken since the last look.
      const first = Math.min(before ? known.length : Infinity, spoken.length - 1);
      for (const { time, text } of spoken.slice(first)) this.#emit("event", { time, text });
    }
    const title = view.description.title;
    for (const { text } of keepReached(title, view.goals)) {
      this.#announcer.announce(texts.goalReached(text));
      this.say(texts.goalReachedSentence(text));
    }
    const changed = view.checks.filter(({ plain, state }) =>
      before?.checks.every((old) => old.plain !== plain || old.state !== state),
    );
    for (const check of changed) {
      this.#emit("verdict", { check: check.plain, state: check.state, time: this.time });
    }
    if (view.ended && !before?.ended) this.#emit("end", { time: this.time, digest: this.digest });
  }

  /** `busy`: this frame has done enough besides. */
  #draw(busy = false): void {
    if (this.session === undefined || this.#surface === undefined) return;
    this.fork.follow();
    this.#surface.draw(this.session, {
      partingUs: this.fork.partingUs,
      reduced: this.#surroundings.reducedMotion,
      hovered: this.#pointer.hovered,
      held: this.tools?.grabber.held,
      stage: this.mode === "stage",
      busy,
    });
    this.#views.draw();
    // Digits that run are told with the other texts: each change of one lays the page out anew.
    if (!this.clock?.moves) this.#tellTime();
  }

  /** Dock and playhead show one clock. */
  #tellTime(): void {
    if (this.session === undefined) return;
    const now = clockText(this.session.clock.now).replace(" s", "");
    for (const clock of this.#clocks) {
      if (clock.textContent === now) continue;
      clock.textContent = now;
      clock.style.width = `${now.length}ch`;
    }
  }

  // ---- Layout, theme, sight --------------------------------------------------------------

  #layout(): void {
    this.phone = this.clientWidth < 700;
    this.#surface?.layout(this.session);
    this.#draw();
    this.requestUpdate();
  }

  /** Colours or motion have changed around the player. */
  readTheme(): void {
    this.clock?.setReduced(this.#surroundings.reducedMotion);
    this.stage?.readTheme();
    this.#draw();
    this.requestUpdate();
  }

  /** In the lab the theme is the whole page's. */
  get #themed(): readonly HTMLElement[] {
    return this.lab ? [this, document.documentElement] : [this];
  }

  cycleTheme(): void {
    const theme = this.#theme.next();
    this.#theme.apply(this.#themed);
    this.readTheme();
    this.say(theme === "auto" ? texts.themeOfTheSystem : texts.themeIs(theme));
  }

  // ---- What parts ask for ----------------------------------------------------------------

  togglePlay(): void {
    if (this.#questions.open) this.#guess(undefined);
    else if (this.clock?.playing) this.pause();
    else this.play();
  }

  perform(action: string): void {
    if (action.startsWith("!")) {
      if (action.startsWith("!partition")) this.overlays.openDialog("partition");
      else this.whenWhole(() => pageAction(this, action));
      return;
    }
    this.whenWhole(() => this.#write(action));
  }

  #write(action: string): void {
    this.hideGhost();
    if (this.session?.recorded) {
      this.say(texts.recordedRunWatched);
      return;
    }
    if (writeAction(this, this.#script, action)) this.#fromHere = false;
  }

  showGhost(action: string, how: string): void {
    showGhost(this, this.#script, action, how);
  }

  showRetimed(line: number, timeUs: number, how: string): void {
    showRetimed(this, this.#script, line, timeUs, how);
  }

  retime(line: number, timeUs: number): void {
    if (this.session?.recorded) this.say(texts.recordedRunWatched);
    else this.whenWhole(() => retime(this, this.#script, line, timeUs));
  }

  removeLine(line: number): void {
    if (this.session?.recorded) this.say(texts.recordedRunWatched);
    else this.whenWhole(() => removeLine(this, this.#script, line));
  }

  hideGhost(): void {
    if (this.#script.ghost === undefined) return;
    this.#script.ghost = undefined;
    this.requestUpdate();
  }

  told = "";

  tell(about: string): void {
    if (about === this.told) return;
    this.told = about;
    this.requestUpdate();
  }

  undo(): void {
    undo(this, this.#script);
  }

  redo(): void {
    redo(this, this.#script);
  }

  openCatalogue(): void {
    void this.overlays.openCatalogue((name, text) => this.loadText(text, name));
  }

  loadText(text: string, name = ""): void {
    // First, so that a page can keep what is on stage.
    this.#emit("choose", { name });
    this.open(text, { playing: true });
  }

  editText(text: string): void {
    if (this.session?.recorded) {
      this.say(texts.recordedRunWatched);
      return;
    }
    if (this.session) {
      this.session.edit(text);
      // What is being typed is not it, unless it comes from there.
      this.#script.drop();
      if (this.session.empty) this.#offerStarts();
    } else {
      this.session = new LiveSession(text, screen, this.#listener);
      this.session.dispose();
      this.open(text);
    }
  }

  editScript(): void {
    this.panelOpen = true;
    const head = this.view ? playheadLine(this.view.lines, this.time) : 0;
    this.#script.open(Math.max(0, head - 1));
  }

  toggleTalk(): void {
    this.#talking.toggle();
  }

  showCounters(): void {
    this.#counters.show();
  }

  showTranscript(): void {
    this.#transcript.show();
  }

  anotherSeed(): void {
    this.whenWhole(() => anotherSeed(this));
  }

  setPace(paceUs: number): void {
    if (this.clock) this.clock.paceUs = paceUs;
    this.#look();
  }

  setKeys(on: boolean): void {
    this.keysOn = on;
    remember("keys", on ? "on" : "off");
    this.requestUpdate();
  }

  togglePanel(open = !this.panelOpen): void {
    this.panelOpen = open;
    // The focus goes back to where the drawer was opened.
    if (!open && this.root.activeElement?.closest(".panel"))
      this.root.querySelector<HTMLElement>(".peek")?.focus();
    this.requestUpdate();
  }

  say(message: string, undoable = false): void {
    this.#toast.show(message, undoable);
  }

  pointAt(node: string): void {
    this.stage?.highlight(node);
    this.#script.highlight(this.root, node);
  }

  story(direction: 1 | -1): void {
    this.clock?.pause();
    this.#turn((story, session) => {
      if (!story.stepToBeat(session, direction)) this.say(texts.nothingMoreIsSaid);
    });
  }

  seekFlag(direction: 1 | -1): void {
    this.#turn((story, session) => story.stepToFlag(session, direction));
  }

  #turn(step: (story: typeof import("./story.js"), session: LiveSession) => void): void {
    this.whenWhole(() => {
      whenFetched(this, import("./story.js"), (story) => this.session && step(story, this.session));
    });
  }

  get places(): Moved {
    return this.#surface?.moved ?? NOT_MOVED;
  }

  placeNode(name: string, to: Point): void {
    if (this.session) this.#surface?.placeNode(this.session, name, to);
    this.handChanged();
  }

  placeNodes(moved: Moved): void {
    if (this.session) this.#surface?.place(this.session, moved);
    this.handChanged();
  }

  moveNode(name: string): void {
    this.tools?.mover.begin(name);
  }

  handChanged(): void {
    this.requestUpdate();
    this.#draw();
  }

  armCut(): void {
    this.overlays.closeDialog();
    this.#pointer.arm();
  }

  /** Tells what the flag under the pointer models. */
  pointTime(event?: PointerEvent): void {
    const flag = event && this.#surface?.flagAt(event);
    this.tell(flag ? aboutAction(this, flag.label) : "");
  }

  scrub(event: PointerEvent): void {
    if (event.type === "pointerdown") this.clock?.hold("scrub");
    if (this.session) this.#surface?.scrub(event, this.session);
  }

  scrubEnd(): void {
    this.clock?.release("scrub");
  }

  #onKey(event: KeyboardEvent): void {
    if (event.key === "Escape" && this.#pointer.cancel()) return;
    if (this.overlays.open || event.defaultPrevented) return;
    if (event.key === "Escape" && this.panelOpen) {
      this.togglePanel(false);
      return;
    }
    if (this.tools?.key(event)) {
      event.preventDefault();
      return;
    }
    if (handleKey(this, event, this.#bar.actions(this))) event.preventDefault();
  }

  // ---- Rendering -------------------------------------------------------------------------

  protected override render(): TemplateResult {
    if (this.#stillReason !== "") {
      return html`<p class="still-note" role="status">${this.#stillReason}</p>
        <slot></slot>`;
    }
    const stopped = this.session?.stopped ?? "";
    const asked = this.#questions.open;
    const { caption, under, violated } = this.#caption.now(
      this.view,
      this.clock?.now ?? 0,
      (this.clock?.playing ?? false) && asked === undefined,
      performance.now(),
      this.view ? this.#questions.verdict(this.view.beats) : "",
    );
    const none = this.session?.empty ?? !this.#handover.fetching;
    const empty = this.#starts.length > 0 && none;
    const state: StageState = {
      caption: empty
        ? texts.nothingToRunYet
        : stopped === ""
          ? caption
          : texts.engineStoppedTextSafe(stopped),
      under: stopped === "" ? (asked?.question ?? under) : "",
      question: asked && questionTemplate(asked, (answer) => this.#guess(answer)),
      violated: violated && stopped === "",
      help: this.#pointer.help || this.tools?.help || this.told,
      waits: this.tools?.waits,
      armed: this.#pointer.armed,
      loading: this.#slow
        ? texts.loadingTheEngine(engineSize() === "" ? "" : `, ${engineSize()}`)
        : "",
      fromHere: this.#fromHere && !(this.clock?.playing ?? false),
      starts: empty ? this.#starts : [],
      bar: this.#bar.template(this),
    };
    return html`<div class=${this.#frameClass()} tabindex="-1" lang=${texts.language}>
      ${this.lab ? headerTemplate(this) : nothing} ${stageTemplate(this, state)}
      ${
        this.lab || this.panel
          ? html`${peekTemplate(this)}
              <aside class="panel" aria-label=${texts.textAndChecks}>
                <button
                  class="icon-button quiet panel-close"
                  aria-label=${texts.close}
                  @click=${() => this.togglePanel(false)}
                >
                  ${icons.close}
                </button>
                ${this.fork.template()}${this.#script.template()}${goalsTemplate(this)}${checksTemplate(this, [this.#counters.template(), this.#transcript.template()])}
              </aside>`
          : nothing
      }
      ${dockTemplate(this, this.#surface?.timeline.spanUs ?? 0, this.tools?.flags.template() ?? nothing)}
      ${this.#toast.template(this)}
      <div class="announcer unseen" aria-live="polite"></div>
      <div class="probe" aria-hidden="true"></div>
      ${this.#talking.template() ?? nothing} ${this.overlays.template()}
    </div>`;
  }

  #frameClass(): string {
    return ["frame", this.phone ? "phone" : "", this.panelOpen ? "panel-open" : ""]
      .join(" ")
      .trim();
  }
}
