// The element of the full player. It connects the parts and passes their requests on; the work is
// done in `engine-loader.ts`, `opener.ts`, `render-loop.ts`, `template.ts` and the folders below.

import * as texts from "#texts";
import { html, LitElement } from "lit";
import type { PropertyValues, TemplateResult } from "lit";
import type { Clock } from "../engine/clock.js";
import type { CheckView, Engine } from "../engine/interface.js";
import type { LiveSession } from "../engine/live-session.js";
import { textOfChild } from "../engine/opening.js";
import type { Opening } from "../engine/opening.js";
import type { Moved } from "../engine/places.js";
import { acceptDrops, chooseFile } from "../engine/recording.js";
import { screen } from "../engine/screen.js";
import type { View } from "../engine/view.js";
import PICTURE_STYLE from "../generated/picture.css?inline";
import { clockText } from "../shared/format.js";
import type { Point } from "../shared/geometry.js";
import { Surroundings } from "../shared/surroundings.js";
import { recall, remember, ThemeChoice } from "../shared/theme-choice.js";
import { speakAs } from "../texts/speech.js";
import { Fork } from "./compare/fork.js";
import { Controller } from "./controller.js";
import { Overlays } from "./dialogs/overlays.js";
import { EngineLoader } from "./engine-loader.js";
import type { Guide } from "./guide.js";
import type { Host, Mode } from "./host.js";
import * as edits from "./input/edits.js";
import { handleKey } from "./input/keys.js";
import { pageAction } from "./input/page-actions.js";
import { Tools } from "./input/tools.js";
import { whenFetched } from "./lazy.js";
import { Opener } from "./opener.js";
import { aboutAction } from "./panels/fault-notes.js";
import { playheadLine } from "./panels/script-lines.js";
import type { Tab } from "./panels/tabs.js";
import { createParts } from "./parts.js";
import type { Parts } from "./parts.js";
import { RenderLoop } from "./render-loop.js";
import type { LiveStage } from "./stage/live-stage.js";
import { Surface } from "./stage/surface.js";
import { styles } from "./styles.js";
import { Talk } from "./talk.js";
import { playerTemplate } from "./template.js";
import type { Timeline } from "./timeline/timeline.js";

/** A narrower player has the layout for phones. */
const WIDE_PX = 700;
const NOT_MOVED: Moved = new Map();

export class HappensBefore extends LitElement implements Host {
  static override styles = styles;
  static override properties = {
    lab: { type: Boolean, reflect: true },
    site: { type: Boolean, reflect: true },
    panel: { type: Boolean, reflect: true },
    scenario: { attribute: false, noAccessor: true },
  };

  declare lab: boolean;
  declare site: boolean;
  /** Text, goals and checks stand beside the run; in the lab they always do. */
  declare panel: boolean;

  /** Dragging of messages, nodes and flags; a player beside another has none. */
  tools: Tools | undefined;
  phone = false;
  panelOpen = false;
  keysOn = recall("keys") !== "off";

  readonly overlays = new Overlays(this);
  readonly fork = new Fork(this);
  readonly #parts: Parts = createParts(this);
  readonly #theme = new ThemeChoice();
  readonly #surroundings = new Surroundings(this, {
    themeChanged: () => this.readTheme(),
    sightChanged: () => this.clock?.setVisible(this.#surroundings.visible),
    sizeChanged: () => this.#layout(),
  });
  readonly #loader = new EngineLoader(this, () => this.#engineLoaded());
  readonly #loop: RenderLoop = new RenderLoop(this, this.#parts, this.#surroundings);
  readonly #opener: Opener = new Opener(this, this.#parts, {
    emit: (name, detail) => this.#emit(name, detail),
    replaceRun: (text, opening, recording) => this.#replaceRun(text, opening, recording),
  });

  readonly controller: Controller = new Controller(
    {
      seeksInSlices: false,
      surroundings: this.#surroundings,
      tell: (name, detail) => this.#emit(name, detail),
      opened: (session, opening) => this.#opened(session, opening),
      failed: (error) => this.#opener.failed(error),
      act: (session, action) => {
        // Throws if the action cannot be done, so that a script hears of it.
        session.ghost(action);
        this.#write(action);
      },
      frame: (happened) => this.#loop.frame(happened),
      jumped: () => this.#loop.jumped(),
      state: () => {
        if (this.controller.playing) this.#fromHere = false;
        this.#loop.flush();
      },
    },
    screen,
  );

  /** The run was opened at a shared instant, and has not been played or changed since. */
  #fromHere = false;
  #guide: Guide | undefined;

  constructor() {
    super();
    this.lab = false;
    this.site = false;
    this.panel = false;
  }

  // ---- The element's own interface -------------------------------------------------------

  get session(): LiveSession | undefined {
    return this.controller.session;
  }

  get view(): View | undefined {
    return this.#loop.view;
  }

  /** The file of the run, if it is a recording. */
  get recording(): File | undefined {
    return this.#opener.recording;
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
    return this.#parts.surface?.stage;
  }

  get timeline(): Timeline | undefined {
    return this.#parts.surface?.timeline;
  }

  /** Whether the stage or the space-time diagram is shown. */
  get mode(): Mode {
    return this.#parts.views.mode;
  }

  show(mode: Mode): void {
    this.#parts.views.show(mode);
  }

  get guide(): Guide | undefined {
    return this.#guide;
  }

  set guide(guide: Guide | undefined) {
    this.#guide = guide;
    this.shadowRoot?.querySelector(".guide")?.scrollTo(0, 0);
    this.showTab("guide");
  }

  showTab(tab: Tab): void {
    this.#parts.tabs.select(tab);
  }

  play(): void {
    this.controller.play();
  }

  pause(): void {
    this.controller.pause();
  }

  /** Shows the instant of another player, which leads. Once that one rests, no frame will follow. */
  follow(timeUs: number, isMoving: boolean): void {
    this.#followTo(timeUs);
    if (!isMoving) this.#loop.flush();
  }

  #followTo(timeUs: number): void {
    const { session, clock } = this;
    const target = Math.floor(timeUs);
    if (session === undefined || clock === undefined || target === Math.floor(clock.now)) return;
    if (target < clock.now) session.seek(target);
    else if (!this.ended) {
      clock.advanceTo(target);
      // The leading player sets the pace, so captions cannot wait for their reader here.
      session.narrator.reset();
      this.#loop.frame(true);
    }
  }

  seek(timeUs: number): void {
    this.controller.seek(timeUs);
  }

  /** Shows in the space-time diagram what a client's operation came to. */
  showOperation(operation: number): void {
    this.#parts.views.showOperation(operation);
  }

  showEvent(event: number): void {
    this.overlays.closeDialog();
    this.#parts.views.showEvent(event);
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
    this.#opener.open(text, opening);
  }

  #replaceRun(text: string, opening: Opening, recording?: Engine): void {
    const { toast, questions, script, goals } = this.#parts;
    goals.open(text);
    // Its Undo would be for another run.
    toast.hide();
    questions.forget(undefined);
    this.#loop.view = undefined;
    script.drop();
    script.ghost = undefined;
    this.fork.close();
    this.controller.open(text, opening, recording);
    this.#loader.retry();
  }

  /** Plays the recorded run in a file, or opens the text in it; says what is wrong with it. What
   * holds no run is for the page around the player. */
  openFile(file: File, opening: Opening = { playing: true }): Promise<void> {
    return this.#opener.openFile(file, opening);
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
    this.#surroundings.observe(this.#parts.surface?.sized ?? []);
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
    void this.#loader.load();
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
    this.#parts.script.follow(this.root);
    this.#parts.code.rendered();
    this.#loop.rendered();
    this.dispatchEvent(new Event("update"));
  }

  protected override render(): TemplateResult {
    const content =
      this.#loader.placeholder() ??
      playerTemplate(this, this.#parts, {
        scenario: this.scenario,
        failure: this.#opener.failure,
        retry: () => this.#opener.open(this.scenario, this.controller.opening),
        suggestions: this.#opener.suggestions,
        fromHere: this.#fromHere,
        guess: (answer) => this.#guess(answer),
      });
    return html`${content}${this.#loader.progress()}`;
  }

  #engineLoaded(): void {
    this.#adoptPictureStyle();
    this.#makeSurface();
    this.controller.enable();
    if (this.scenario === "") this.#opener.suggest();
  }

  #opened(session: LiveSession, { places = NOT_MOVED, fromHere = false }: Opening): void {
    this.#fromHere = fromHere;
    this.#parts.surface?.reset(session, places);
    this.phone = this.clientWidth < WIDE_PX;
    this.#loop.jumped();
    if (this.lab && document.activeElement === document.body) this.#focusFrame();
    this.#opener.checkDigest();
  }

  whenOpen(command: () => void): void {
    this.controller.whenOpen(command);
  }

  /** In the lab the player is the page: its keys work from the start. */
  #focusFrame(): void {
    this.root.querySelector<HTMLElement>(".frame")?.focus({ preventScroll: true });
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

  #makeSurface(): void {
    const surface = new Surface(this.root, this);
    this.#parts.surface = surface;
    if (!this.hasAttribute("twin")) this.tools = new Tools(this);
    this.controller.announcer.attach(this.root.querySelector<HTMLElement>(".announcer"));
    this.#parts.pointer.attach(surface.ringBox);
    this.#surroundings.observe(surface.sized);
    void this.#awaitFonts();
  }

  async #awaitFonts(): Promise<void> {
    await document.fonts.ready;
    this.readTheme();
  }

  // ---- Layout, theme, sight --------------------------------------------------------------

  #layout(): void {
    this.phone = this.clientWidth < WIDE_PX;
    this.#parts.surface?.layout(this.session);
    this.#loop.draw();
    this.requestUpdate();
  }

  /** Colours or motion have changed around the player. */
  readTheme(): void {
    this.clock?.setReduced(this.#surroundings.reducedMotion);
    this.stage?.readTheme();
    this.#loop.draw();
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
    if (this.#parts.questions.open) this.#guess(undefined);
    else if (this.clock?.playing) this.pause();
    else this.play();
  }

  #guess(answer: string | undefined): void {
    this.#parts.questions.answer(answer, this.clock);
    this.play();
    this.requestUpdate();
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
    if (edits.writeAction(this, this.#parts.script, action)) this.#fromHere = false;
  }

  showGhost(action: string, how: string): void {
    edits.showGhost(this, this.#parts.script, action, how);
  }

  showRetimed(line: number, timeUs: number, how: string): void {
    edits.showRetimed(this, this.#parts.script, line, timeUs, how);
  }

  retime(line: number, timeUs: number): void {
    if (this.session?.recorded) this.say(texts.recordedRunWatched);
    else this.whenOpen(() => edits.retime(this, this.#parts.script, line, timeUs));
  }

  removeLine(line: number): void {
    if (this.session?.recorded) this.say(texts.recordedRunWatched);
    else this.whenOpen(() => edits.removeLine(this, this.#parts.script, line));
  }

  hideGhost(): void {
    if (this.#parts.script.ghost === undefined) return;
    this.#parts.script.ghost = undefined;
    this.requestUpdate();
  }

  told = "";

  tell(about: string): void {
    if (about === this.told) return;
    this.told = about;
    this.requestUpdate();
  }

  undo(): void {
    edits.undo(this, this.#parts.script);
  }

  redo(): void {
    edits.redo(this, this.#parts.script);
  }

  openCatalogue(): void {
    void this.overlays.openCatalogue((name, text) => this.loadText(text, name));
  }

  loadText(text: string, name = ""): void {
    this.#opener.choose(text, name);
  }

  editText(text: string): void {
    this.#opener.editText(text);
  }

  editScript(): void {
    this.panelOpen = true;
    const head = this.view ? playheadLine(this.view.lines, this.time) : 0;
    this.#parts.script.open(Math.max(0, head - 1));
  }

  toggleTalk(): void {
    if (this.#parts.talk) {
      this.#parts.talk.leave();
      return;
    }
    this.#parts.talk = new Talk(this, () => {
      this.#parts.talk = undefined;
      this.requestUpdate();
    });
    this.requestUpdate();
  }

  /** Renders at once, because what is shown next takes the focus. */
  #showChecks(): void {
    this.showTab("checks");
    this.togglePanel(true);
    this.performUpdate();
  }

  showCounters(): void {
    this.#showChecks();
    this.#parts.counters.show();
  }

  /** Without a side panel in view, the controls open in a sheet that leaves the stage visible. */
  showControls(): void {
    const tab = this.root.querySelector<HTMLElement>("#tab-controls");
    if (tab?.checkVisibility({ visibilityProperty: true })) {
      this.showTab("controls");
      tab.focus();
    } else this.overlays.openDialog("parameters");
  }

  showTranscript(): void {
    this.#showChecks();
    this.#parts.transcript.show();
  }

  anotherSeed(): void {
    this.whenOpen(() => edits.anotherSeed(this));
  }

  setPace(paceUs: number): void {
    if (this.clock) this.clock.paceUs = paceUs;
    this.#loop.read();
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
    this.#parts.toast.show(message, undoable);
  }

  pointAt(node: string): void {
    this.stage?.highlight(node);
    this.#parts.script.highlight(this.root, node);
  }

  story(direction: 1 | -1): void {
    this.clock?.pause();
    this.#turn((story, session) => {
      const before = session.narrator.shown?.key;
      const hasMore = this.#parts.questions.askDuring(() => story.stepToBeat(session, direction));
      const isOver = direction > 0 ? !hasMore : session.narrator.shown?.key === before;
      if (isOver && this.#parts.talk?.moveOn(direction)) return;
      if (!hasMore) this.say(texts.nothingMoreIsSaid);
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
    return this.#parts.surface?.moved ?? NOT_MOVED;
  }

  placeNode(name: string, to: Point): void {
    if (this.session) this.#parts.surface?.placeNode(this.session, name, to);
    this.handChanged();
  }

  placeNodes(moved: Moved): void {
    if (this.session) this.#parts.surface?.place(this.session, moved);
    this.handChanged();
  }

  moveNode(name: string): void {
    this.tools?.mover.begin(name);
  }

  handChanged(): void {
    this.requestUpdate();
    this.#loop.draw();
  }

  armCut(): void {
    this.overlays.closeDialog();
    this.#parts.pointer.arm();
  }

  /** Tells what the flag under the pointer models. */
  pointTime(event?: PointerEvent): void {
    const flag = event && this.#parts.surface?.flagAt(event);
    this.tell(flag ? aboutAction(this, flag.label) : "");
  }

  scrub(event: PointerEvent): void {
    if (event.type === "pointerdown") this.clock?.hold("scrub");
    if (this.session) this.#parts.surface?.scrub(event, this.session);
  }

  scrubEnd(): void {
    this.clock?.release("scrub");
  }

  #onKey(event: KeyboardEvent): void {
    if (event.key === "Escape" && this.#parts.pointer.cancel()) return;
    if (this.overlays.open || event.defaultPrevented) return;
    if (event.key === "Escape" && this.panelOpen) {
      this.togglePanel(false);
      return;
    }
    if (this.tools?.key(event)) {
      event.preventDefault();
      return;
    }
    if (handleKey(this, event, this.#parts.bar.actions(this))) event.preventDefault();
  }
}
