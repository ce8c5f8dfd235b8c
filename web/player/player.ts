// The custom element `<happens-before>`: one run, on a stage, with everything around it that
// the attribute `lab` asks for. It joins the parts; what each part does stands in its file.

import * as texts from "#texts";
import { html, LitElement, nothing } from "lit";
import type { PropertyValues, TemplateResult } from "lit";
import type { CatalogueEntry, CheckView, Engine as Simulation } from "../engine/interface.js";
import PICTURE_STYLE from "../generated/picture.css?inline";
import { ActionBar } from "./input/actions.js";
import { CaptionKeeper } from "./panels/caption.js";
import { checksTemplate } from "./panels/checks.js";
import type { Clock } from "../engine/clock.js";
import { dockTemplate, peekTemplate } from "./timeline/dock.js";
import { loadCatalogue } from "../engine/catalogue.js";
import { Engine, guarded, loadEngine, Refused } from "../engine/engine.js";
import { whenFetched } from "./lazy.js";
import { clockText } from "../shared/format.js";
import { headerTemplate } from "./dialogs/header.js";
import type { Host, Mode } from "./host.js";
import * as icons from "../shared/icons.js";
import { Controller } from "./controller.js";
import { Counters } from "./panels/counters.js";
import { Fork } from "./compare/fork.js";
import { handleKey } from "./input/keys.js";
import { textOfChild } from "../engine/opening.js";
import type { Opening } from "../engine/opening.js";
import { aboutAction } from "./panels/fault-notes.js";
import { Overlays } from "./dialogs/overlays.js";
import { pageAction } from "./input/page-actions.js";
import type { Moved } from "../engine/places.js";
import type { Point } from "../shared/geometry.js";
import { Pointer } from "./input/pointer.js";
import { firstDifference } from "../engine/replay.js";
import { screen } from "../engine/screen.js";
import { ScriptPane } from "./panels/script.js";
import type { LiveSession } from "../engine/live-session.js";
import { Throttle } from "../shared/throttle.js";
import type { LiveStage } from "./stage/live-stage.js";
import { stageTemplate } from "./stage/stage-template.js";
import type { StageState } from "./stage/stage-template.js";
import { speakAs } from "../texts/speech.js";
import { styles } from "./styles.js";
import { Surface } from "./stage/surface.js";
import { Surroundings } from "../shared/surroundings.js";
import {
  acceptDrops,
  chooseFile,
  isRecording,
  readRecording,
  textIn,
} from "../engine/recording.js";
import { goalsTemplate, keepReached } from "./panels/goals.js";
import { Questions, questionTemplate } from "./panels/question.js";
import { Talk } from "./talk.js";
import { recall, remember, ThemeChoice } from "../shared/theme-choice.js";
import type { Timeline } from "./timeline/timeline.js";
import { Tools } from "./input/tools.js";
import { Toast } from "./dialogs/toast.js";
import { Transcript } from "./panels/transcript.js";
import { readView } from "../engine/view.js";
import type { View } from "../engine/view.js";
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
} from "./input/edits.js";
import { NotFetched } from "../engine/wasm-module.js";
import { playheadLine } from "./panels/script-lines.js";

const LOOK_EVERY_MS = 100;
/** After that in one frame what can wait does: the next one is near. */
const BUSY_MS = 3;
/** After this long the player says that the engine is still loading. */
const SLOW_LOAD_MS = 1500;
const NOT_MOVED: Moved = new Map();

export class HappensBefore extends LitElement implements Host {
  static override styles = styles;
  static override properties = {
    lab: { type: Boolean, reflect: true },
    panel: { type: Boolean, reflect: true },
    scenario: { attribute: false, noAccessor: true },
  };

  declare lab: boolean;
  /** Text, goals and checks stand beside the run; in the lab they always do. */
  declare panel: boolean;

  view: View | undefined;
  /** Dragging of messages, nodes and flags; a player beside another has none. */
  tools: Tools | undefined;
  /** The file of the recorded run on stage; nothing for a run of a text. */
  recording: File | undefined;
  phone = false;
  panelOpen = false;
  keysOn = recall("keys") !== "off";

  readonly #script = new ScriptPane(this);
  readonly #bar = new ActionBar();
  readonly #toast = new Toast(() => this.requestUpdate());
  readonly #pointer = new Pointer(this);
  readonly #caption = new CaptionKeeper();
  readonly overlays = new Overlays(this);
  readonly fork = new Fork(this);
  readonly #views = new Views(this);
  readonly #questions = new Questions();
  readonly #counters = new Counters(this);
  readonly #transcript = new Transcript(this);
  readonly #theme = new ThemeChoice();
  readonly #surroundings = new Surroundings(this, {
    themeChanged: () => this.readTheme(),
    sightChanged: () => this.clock?.setVisible(this.#surroundings.visible),
    sizeChanged: () => this.#layout(),
  });

  readonly controller = new Controller(
    {
      seeksInSlices: false,
      surroundings: this.#surroundings,
      tell: (name, detail) => this.#emit(name, detail),
      opened: (session, opening) => this.#opened(session, opening),
      failed: (error) => this.#failed(error),
      act: (session, action) => {
        // Throws if the action cannot be done, so that a script hears of it.
        session.ghost(action);
        this.#write(action);
      },
      frame: (happened) => this.#frame(happened),
      jumped: () => this.#jumped(),
      state: () => this.#settled(),
    },
    screen,
  );

  #surface: Surface | undefined;
  #lookedMs = 0;
  /** Where the clock is shown, as last rendered. */
  #clocks: Iterable<HTMLElement> = [];
  #stillReason = "";
  /** Why the engine failed before there was a session. */
  #failure = "";
  /** Grows with each run that is asked for: of two that are on their way the last one counts. */
  #asked = 0;
  #slow = false;
  #fromHere = false;
  #talk: Talk | undefined;
  #isLoading = false;
  #hasEngine = false;
  /** The engine could not be downloaded; the still note offers to try again. */
  #mayRetry = false;

  constructor() {
    super();
    this.lab = false;
    this.panel = false;
  }

  // ---- The element's own interface -------------------------------------------------------

  get session(): LiveSession | undefined {
    return this.controller.session;
  }

  /** The scenario's text. */
  get scenario(): string {
    return this.controller.scenario;
  }

  set scenario(text: string) {
    this.open(text);
  }

  /** The instant shown, virtual µs. */
  get time(): number {
    return this.controller.time;
  }

  set time(timeUs: number) {
    this.seek(timeUs);
  }

  /** Digest of the run at this instant, 16 hex digits. */
  get digest(): string {
    return this.controller.digest;
  }

  /** All checks as they stand at this instant. */
  get verdicts(): readonly CheckView[] {
    return this.controller.verdicts;
  }

  /** Whether the run has come to its end. */
  get ended(): boolean {
    return this.controller.ended;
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
    this.controller.play();
  }

  pause(): void {
    this.controller.pause();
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
    this.controller.seek(timeUs);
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
    this.controller.step();
  }

  stepBack(): void {
    this.controller.stepBack();
  }

  /** Does an action now, by writing a line of the text. */
  apply(action: string): void {
    this.controller.apply(action);
  }

  /** Opens a text. Throws nothing: a text that cannot be played is shown with its errors. */
  open(text: string, opening: Opening = {}): void {
    this.#asked += 1;
    this.recording = undefined;
    this.#open(text, opening);
  }

  #open(text: string, opening: Opening, recording?: Simulation): void {
    // Its Undo would be for another run.
    this.#toast.hide();
    this.#failure = "";
    this.#questions.forget(undefined);
    this.view = undefined;
    this.#script.drop();
    this.#script.ghost = undefined;
    this.fork.close();
    this.controller.open(text, opening, recording);
    if (this.#mayRetry) void this.#load();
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
      this.#open(recording.text(), opening, recording);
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
      this.whenOpen(() => {
        const text = this.session?.read((engine) => engine.exported("jepsen")) ?? "";
        const file = new File([text], texts.whatClientsSawUpTo(clockText(this.time)));
        this.#emit("history", { file, ofRun: true, operation });
      });
  }

  // ---- Lifecycle -------------------------------------------------------------------------

  override connectedCallback(): void {
    super.connectedCallback();
    const text = this.hasUpdated || this.scenario !== "" ? undefined : textOfChild(this);
    if (text !== undefined) this.open(text);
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
    if (this.#isLoading) return;
    this.#isLoading = true;
    const slow = window.setTimeout(() => {
      this.#slow = true;
      this.requestUpdate();
    }, SLOW_LOAD_MS);
    try {
      await loadEngine();
      this.#hasEngine = true;
      this.#mayRetry = false;
      this.#stillReason = "";
    } catch (error: unknown) {
      console.error("happens-before: the engine cannot run here", error);
      this.#mayRetry = error instanceof NotFetched;
      this.#stillReason = this.#mayRetry ? texts.engineUnavailable : texts.stillOnly;
    }
    window.clearTimeout(slow);
    this.#slow = false;
    this.#isLoading = false;
    this.requestUpdate();
    if (this.#stillReason !== "") return;
    await this.updateComplete;
    this.#adoptPictureStyle();
    this.#makeParts();
    this.controller.enable();
    if (this.scenario === "") this.#offerStarts();
  }

  #opened(session: LiveSession, { places = NOT_MOVED, fromHere = false }: Opening): void {
    this.#fromHere = fromHere;
    this.#surface?.reset(session, places);
    this.phone = this.clientWidth < 700;
    this.#jumped();
    if (this.lab && document.activeElement === document.body) this.#focusFrame();
    this.#compare();
  }

  whenOpen(command: () => void): void {
    this.controller.whenOpen(command);
  }

  /** In the lab the player is the page: its keys work from the start. */
  #focusFrame(): void {
    this.root.querySelector<HTMLElement>(".frame")?.focus({ preventScroll: true });
  }

  /** A link says which digest its run had: when this engine plays it differently, say so. */
  #compare(): void {
    const { made } = this.controller.opening;
    if (made === undefined || made.digest === "" || made.digest === this.digest) return;
    const version = made.version === "" ? texts.anOlderVersion : made.version;
    const found = firstDifference(Engine, this.scenario, this.time, made.way);
    const how =
      found === undefined ? texts.playsDifferently : texts.differsFrom(clockText(found.differsUs));
    const words = texts.madeWith(version, Engine.version(), how);
    this.overlays.openDialog("differs", `${words}|${found?.sameUs ?? ""}`);
  }

  /** Nothing runs: four runs to start from. */
  #offerStarts(): void {
    whenFetched(this, loadCatalogue(), (entries) => {
      this.#starts = entries.slice(0, 4);
      this.requestUpdate();
    });
  }

  /** Shows the scenario in the editor, so that the user can correct or copy it. */
  #failed(error: unknown): void {
    const text = this.scenario;
    // An empty scenario is no mistake yet.
    const isRefused = error instanceof Refused;
    this.#script.refuse(text, isRefused && text.trim() !== "" ? error.diagnostics : []);
    if (isRefused) this.#offerStarts();
    else this.#failure = error instanceof Error ? error.message : String(error);
    this.panelOpen = true;
    this.requestUpdate();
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
    if (!this.hasAttribute("twin")) this.tools = new Tools(this);
    this.controller.announcer.attach(this.root.querySelector<HTMLElement>(".announcer"));
    this.#pointer.attach(surface.ringBox);
    this.#surroundings.observe(surface.sized);
    void this.#awaitFonts();
  }

  async #awaitFonts(): Promise<void> {
    await document.fonts.ready;
    this.readTheme();
  }

  // ---- What the run tells ----------------------------------------------------------------

  /** Text and picture are older than the run. */
  #dirty = false;
  #stale = false;
  readonly #refreshing = new Throttle(0.15);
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
    if (this.controller.playing) this.#fromHere = false;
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
    this.controller.reportNodes(labels);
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
    if (this.view) {
      this.#tell(this.view);
      const asked = this.lab && this.#talk === undefined;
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

  #tell(view: View): void {
    for (const { text } of keepReached(view.description.title, view.goals)) {
      this.controller.announcer.announce(texts.goalReached(text));
      this.say(texts.goalReachedSentence(text));
    }
    this.controller.report(view);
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
      else this.whenOpen(() => pageAction(this, action));
      return;
    }
    this.whenOpen(() => this.#write(action));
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
    else this.whenOpen(() => retime(this, this.#script, line, timeUs));
  }

  removeLine(line: number): void {
    if (this.session?.recorded) this.say(texts.recordedRunWatched);
    else this.whenOpen(() => removeLine(this, this.#script, line));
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
    if (this.session?.stopped === "") {
      this.session.edit(text);
      // What is being typed is not it, unless it comes from there.
      this.#script.drop();
      if (this.session.empty) this.#offerStarts();
    } else {
      try {
        guarded(() => new Engine(text).free());
      } catch (error: unknown) {
        // `open` reports a failure of the engine, and keeps the scenario.
        if (error instanceof Refused) throw error;
      }
      this.open(text);
    }
  }

  editScript(): void {
    this.panelOpen = true;
    const head = this.view ? playheadLine(this.view.lines, this.time) : 0;
    this.#script.open(Math.max(0, head - 1));
  }

  toggleTalk(): void {
    if (this.#talk) {
      this.#talk.leave();
      return;
    }
    this.#talk = new Talk(this, () => {
      this.#talk = undefined;
      this.requestUpdate();
    });
    this.requestUpdate();
  }

  showCounters(): void {
    this.#counters.show();
  }

  showTranscript(): void {
    this.#transcript.show();
  }

  anotherSeed(): void {
    this.whenOpen(() => anotherSeed(this));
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

  #turn(step: (story: typeof import("./panels/story.js"), session: LiveSession) => void): void {
    this.whenOpen(() => {
      whenFetched(
        this,
        import("./panels/story.js"),
        (story) => this.session && step(story, this.session),
      );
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
      return html`<p class="still-note" role="status">
          ${this.#stillReason}
          ${this.#mayRetry ? html`<button class="button" @click=${() => this.#load()}>${texts.tryAgain}</button>` : nothing}
        </p>
        <slot></slot>`;
    }
    // The page's poster stays until there is an engine to draw the run.
    if (!this.#hasEngine && this.querySelector(":scope > .still")) {
      const note = html`<div class="loading" role="status">${texts.loadingTheEngine}</div>`;
      return html`<slot></slot>${this.#slow ? note : nothing}`;
    }
    const stopped = this.session?.stopped ?? this.#failure;
    const asked = this.#questions.open;
    const { caption, under, violated } = this.#caption.now(
      this.view,
      this.clock?.now ?? 0,
      (this.clock?.playing ?? false) && asked === undefined,
      performance.now(),
      this.view ? this.#questions.verdict(this.view.beats) : "",
    );
    const none = this.session?.empty ?? true;
    const empty = this.#starts.length > 0 && none && stopped === "";
    const state: StageState = {
      caption: empty
        ? texts.nothingToRunYet
        : stopped === ""
          ? caption
          : texts.engineStoppedHeadline,
      under: stopped === "" ? (asked?.question ?? under) : stopped,
      question: asked && questionTemplate(asked, (answer) => this.#guess(answer)),
      violated: violated && stopped === "",
      help: this.#pointer.help || this.tools?.help || this.told,
      waits: this.tools?.waits,
      armed: this.#pointer.armed,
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
      ${this.#talk?.template() ?? nothing} ${this.overlays.template()}
    </div>`;
  }

  #frameClass(): string {
    return ["frame", this.phone ? "phone" : "", this.panelOpen ? "panel-open" : ""]
      .join(" ")
      .trim();
  }
}
