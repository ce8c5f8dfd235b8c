// The custom element `<happens-before>`: what is written in the tag, when anything is fetched, and
// the commands and events that a page relies on. It is loaded wherever the tag stands, so it is
// small; what plays is fetched when the tag comes near the viewport, or with `load="play"` when it
// is about to play. Can be imported where there is no page.

import * as texts from "#texts";
import type { CheckView } from "../engine/interface.js";
import type { Controller } from "../player/controller.js";
import type { Told } from "../engine/events.js";
import { Cover, COVER_STYLE } from "./cover.js";
import type { CoverHost } from "./cover.js";
import { LOADING_STYLE, loadWithProgress } from "./loading.js";
import type { Player, Tag } from "./player.js";
import type { LinkedRun } from "./playground-link.js";
import { BadTag, readSettings, waitsForPlay, withSeed } from "./settings.js";
import type { Controls, Settings } from "./settings.js";
import { checkLength, fetchText, readContent } from "./source.js";

/** Fetching begins so far before the tag is seen. */
const NEAR = "200px";

/** Enough until the player brings its own. */
const STYLE = `:host{display:block}:host([hidden]){display:none}
.box{height:calc(var(--hb-height) + var(--hb-extra-height,0px))}.box:has(.note,.refusal){height:auto}.box:has(>slot){overflow:auto}
.note{margin:0 0 8px;padding:8px 12px;border:1px solid;border-radius:8px;font:14px/20px var(--hb-font,system-ui,sans-serif);overflow-wrap:anywhere}
.note button{min-height:24px;font:inherit}
${LOADING_STYLE}
${COVER_STYLE}`;

/** What the events of the tag carry. */
export type HappensBeforeEventMap = { [K in keyof Told]: CustomEvent<Told[K]> };

/** The events of the tag have types of their own. */
interface Heard {
  addEventListener<K extends keyof HappensBeforeEventMap>(
    type: K,
    listener: (event: HappensBeforeEventMap[K]) => unknown,
    options?: boolean | AddEventListenerOptions,
  ): void;
}

/** Without a page there is nothing to be an element of. */
const Base: new () => Heard & HTMLElement = Reflect.get(globalThis, "HTMLElement") ?? Object;

const RUN_ATTRIBUTES = ["scenario", "src", "seed", "at"];
const OTHER_ATTRIBUTES = ["controls", "view", "autoplay", "loop", "load", "theme", "height"];

/**
 * Plays a scenario of a distributed protocol. The scenario goes in a child `<pre>` or
 * `<script type="text/happens-before">`, or is plain text. Other children are shown until it plays.
 *
 * @element happens-before
 *
 * @attr {string} scenario - The scenario's text, instead of a child element.
 * @attr {string} src - The URL of a scenario file.
 * @attr {string} seed - A whole number that overrides the scenario's seed.
 * @attr {string} at - The time at which the run opens, such as `900ms` or `1.5s`.
 * @attr {"none" | "minimal" | "full"} [controls=minimal] - `none` shows no controls, `minimal` has a play button and a slider, and `full` is the playground's own player.
 * @attr {string} [view=stage] - One or more of `stage`, `spacetime`, `history`, `script` and `story`, separated by spaces. The full player shows the stage or the space-time diagram, and `script` or `story` adds its side panel.
 * @attr {boolean} autoplay - Plays automatically while it is visible, unless the reader prefers reduced motion.
 * @attr {boolean} loop - Starts again at the end.
 * @attr {"visible" | "play"} [load=visible] - When the engine is downloaded. `visible` does so as the element comes near the viewport. `play` shows the picture with a play button, and waits until the run is about to play or a script uses it.
 * @attr {"auto" | "light" | "dark"} [theme=auto] - The colour scheme. `auto` follows the colour of the surrounding text.
 * @attr {number} [height] - Height in pixels: at least 300 for the stage, more with other views beside it, and 420 for `full`. Without it the element is about 400 high, and grows to fit its views and diagram.
 *
 * @fires {CustomEvent<ReadyDetail>} ready - The run has loaded. It fires again when the scenario or `controls` changes, or the element is added to the page again.
 * @fires {CustomEvent<EventDetail>} event - A caption was shown, or a node changed its state.
 * @fires {CustomEvent<VerdictDetail>} verdict - A check's result changed.
 * @fires {CustomEvent<EndDetail>} end - The run reached its end.
 * @fires {CustomEvent<ErrorDetail>} error - The scenario cannot be played, or a command failed.
 *
 * @slot - Fallback content, shown until the run has loaded. A picture stays until the run plays.
 *
 * @csspart caption - The caption above the picture.
 * @csspart stage - The nodes and their logs.
 * @csspart bar - The play button, the slider and the clock.
 * @csspart lab - The link that opens the run in the playground.
 *
 * @cssprop [--hb-font=system-ui] - The font of captions and labels.
 * @cssprop [--hb-mono=ui-monospace] - The font of values and code.
 * @cssprop --hb-ink - The colour of text, buttons and the outlines of clients.
 */
export class HappensBefore extends Base {
  /** @ignore */
  static readonly observedAttributes = [...RUN_ATTRIBUTES, ...OTHER_ATTRIBUTES];

  readonly #root = this.attachShadow({ mode: "open", slotAssignment: "manual" });
  readonly #box = furnish(this.#root);
  readonly #fallback = document.createElement("slot");
  /** The text that was set by a script, or read last. */
  #text: string | undefined;
  #isSet = false;
  #player: Player | undefined;
  /** Stands in for the player of a tag with `load="play"`, until that has loaded. */
  #cover: Cover | undefined;
  /** A script has asked for something that needs the engine, so the tag does not wait for Play. */
  #isScripted = false;
  /** Commands given while the player or the scenario is being fetched. */
  #waiting: ((controller: Controller) => void)[] = [];
  /** The run that is being fetched, as the tag names it; empty if it names none yet. */
  #loadingRun = "";
  #sight: IntersectionObserver | undefined;
  #content: MutationObserver | undefined;
  /** Grows with everything that makes what is being fetched useless. */
  #turn = 0;
  /** It has come near, or was told to do something. */
  #isOpen = false;
  #isLoading = false;
  /** The run as it was when its player was closed; of one that had not begun or was over it is not
   * said whether it played. */
  #left: { text: string; timeUs: number; playing: boolean | undefined } | undefined;
  /** Whether `ready` has been told of this run; an end at which it opened waits for that. */
  #isReady = false;
  #earlyEnd: (() => void) | undefined;

  constructor() {
    super();
    this.#box.append(this.#fallback);
  }

  static {
    // A script that listens for `ready` may do nothing else until that fires. The method is replaced
    // here so that it keeps the overloads that it inherits.
    this.prototype.addEventListener = function (this: HappensBefore, ...given: unknown[]): void {
      Reflect.apply(Reflect.get(Base.prototype, "addEventListener"), this, given);
      if (given[0] === "ready") this.#stopWaiting();
    };
  }

  // ---- What can be asked ------------------------------------------------------------------

  /** The scenario's text. Setting it loads a new run. */
  get scenario(): string {
    return (
      this.#current?.controller.scenario ?? this.#left?.text ?? this.#written ?? this.#text ?? ""
    );
  }

  set scenario(text: string) {
    this.#text = asText(text);
    this.#isSet = true;
    this.#reopen();
    this.#stopWaiting();
  }

  /** The current time in simulated µs. Setting it seeks. */
  get time(): number {
    return this.#controller?.time ?? this.#left?.timeUs ?? 0;
  }

  set time(time: number) {
    this.seek(time);
  }

  /** A hash of the run so far, as 16 hex digits. It is empty until the run has loaded. */
  get digest(): string {
    return this.#controller?.digest ?? "";
  }

  /** The current result of every check. */
  get verdicts(): readonly CheckView[] {
    return this.#controller?.verdicts ?? [];
  }

  /** Whether the run has reached its end. */
  get ended(): boolean {
    return this.#controller?.ended ?? false;
  }

  /** Whether the run is playing. Playback waits while the element is off screen. */
  get playing(): boolean {
    return this.#player?.controller.playing ?? false;
  }

  /** Starts playback. Commands are queued until the run has loaded. The queue is dropped if the
   * scenario is invalid or replaced, `controls` changes, or the element is removed. */
  play(): void {
    this.#ask((controller) => controller.play());
  }

  /** Pauses playback. */
  pause(): void {
    this.#ask((controller) => controller.pause());
  }

  /** Goes to a time in simulated µs. */
  seek(time: number): void {
    if (typeof time === "number" && !Number.isNaN(time))
      this.#ask((controller) => controller.seek(time));
    else tell(this, "error", { message: texts.isNotATime(asText(time)), diagnostics: [] });
  }

  /** Steps one event forward. */
  step(): void {
    this.#ask((controller) => controller.step());
  }

  /** Steps one event back. */
  stepBack(): void {
    this.#ask((controller) => controller.stepBack());
  }

  /** Performs an action such as `crash leader` now, by adding a line to the scenario. An invalid
   * action fires an `error` event. */
  apply(action: string): void {
    this.#ask((controller) => controller.apply(asText(action)));
  }

  // ---- In the page --------------------------------------------------------------------------

  /** @ignore */
  connectedCallback(): void {
    this.#keepSetBefore("scenario");
    this.#keepSetBefore("time");
    this.#contentChanged();
    try {
      const settings = this.#read();
      // Elsewhere on the page the text around it may have another colour.
      this.#player?.set(settings);
    } catch {
      // What is wrong in the tag is told when it is to play.
    }
    this.#content ??= new MutationObserver(() => {
      this.#contentChanged();
      if (this.#isOpen) return;
      // The cover's link depends on the content, which arrives after the tag while a page is parsed.
      this.#uncover();
      this.#prepare();
    });
    this.#content.observe(this, { childList: true, characterData: true, subtree: true });
    if (!this.#player) this.#prepare();
  }

  /** @ignore */
  disconnectedCallback(): void {
    this.#sight?.disconnect();
    this.#content?.disconnect();
    // Who only moves is back at once.
    queueMicrotask(() => {
      if (this.isConnected) return;
      this.#leave();
      this.#isOpen = false;
    });
  }

  /** @ignore */
  attributeChangedCallback(name: string, before: string | null, value: string | null): void {
    if (before === value) return;
    if (RUN_ATTRIBUTES.includes(name)) {
      if (name === "scenario" || name === "src") this.#isSet = false;
      this.#reopen();
      return;
    }
    if (this.#player && name !== "controls") {
      const settings = this.#settings();
      if (settings) this.#player.set(settings);
    } else if (this.#isOpen) {
      // Another player goes on with the run, or a mistake in the tag is mended.
      this.#leave();
      this.#open();
    } else if (this.isConnected) this.#prepare();
  }

  /** A property that was set before the tag was known hides the one that it has now. */
  #keepSetBefore(name: "scenario" | "time"): void {
    if (!Object.hasOwn(this, name)) return;
    const value: unknown = Reflect.get(this, name);
    Reflect.deleteProperty(this, name);
    Reflect.set(this, name, value);
  }

  #contentChanged(): void {
    const { text = "", fallback } = readContent(this);
    this.#fallback.assign(...fallback);
    const fromContent = !this.#isSet && !this.hasAttribute("scenario") && !this.hasAttribute("src");
    if (fromContent && text !== (this.#text ?? "")) this.#reopen();
  }

  /** The controller, for a script that reads the run's state and may be waiting for it to change. */
  get #controller(): Controller | undefined {
    this.#stopWaiting();
    return this.#player?.controller;
  }

  /** The player, unless another text is on its way to it. */
  get #current(): Player | undefined {
    return this.#isLoading ? undefined : this.#player;
  }

  /** The text that the tag says; nothing where that stands in a file. */
  get #written(): string | undefined {
    if (this.#isSet) return this.#text;
    const own = this.getAttribute("scenario");
    return own ?? (this.hasAttribute("src") ? undefined : (readContent(this).text ?? ""));
  }

  #ask(command: (controller: Controller) => void): void {
    const player = this.#current;
    if (player && this.#waiting.length === 0) {
      command(player.controller);
      return;
    }
    this.#waiting.push(command);
    // Whoever gives commands wants them done, in sight or not.
    if (!this.#player && this.isConnected && !this.#isLoading) this.#open();
  }

  #leave(): void {
    this.#turn += 1;
    const player = this.#current;
    if (player) {
      const { scenario: text, time: timeUs, playing, ended } = player.controller;
      const isUnderWay = this.#isReady && !ended;
      this.#left = { text, timeUs, playing: isUnderWay ? playing : undefined };
    }
    this.#player?.close();
    this.#isLoading = false;
    this.#player = undefined;
    this.#uncover();
    this.#box.replaceChildren(this.#fallback);
  }

  // ---- Before the run loads -----------------------------------------------------------------

  /** Shows the cover if the tag has one, and decides whether coming near the viewport loads the run. */
  #prepare(): void {
    let waits = false;
    try {
      const settings = this.#read();
      this.#showCover(settings);
      const { matches: reducedMotion } = window.matchMedia("(prefers-reduced-motion: reduce)");
      waits = !this.#isScripted && !this.#left && waitsForPlay(settings, reducedMotion);
    } catch {
      // An invalid attribute is reported when the tag comes near the viewport.
    }
    this.#sight ??= new IntersectionObserver(
      (entries) => {
        if (entries.some((entry) => entry.isIntersecting)) this.#open();
      },
      { rootMargin: NEAR },
    );
    if (waits) this.#sight.disconnect();
    else this.#sight.observe(this);
  }

  /** From now on the tag loads as if it had no `load` attribute. */
  #stopWaiting(): void {
    if (this.#isScripted) return;
    this.#isScripted = true;
    if (this.isConnected && !this.#isOpen) this.#prepare();
  }

  #showCover(settings: Settings): void {
    if (settings.load !== "play") return this.#uncover();
    const host: CoverHost = {
      element: this,
      fallback: this.#fallback,
      run: () => this.#writtenRun(),
      play: () => {
        this.#cover?.showStarting();
        this.play();
      },
    };
    this.#cover ??= new Cover(host, this.#box);
    this.#cover.set(settings);
  }

  #uncover(): void {
    if (this.#cover === undefined) return;
    this.#cover.close();
    this.#cover = undefined;
    this.#box.replaceChildren(this.#fallback);
  }

  #writtenRun(): LinkedRun | undefined {
    const text = this.#written;
    const { seed, atUs } = this.#read();
    return text ? { text: withSeed(text, seed), timeUs: atUs, digest: "" } : undefined;
  }

  /** Whether the keyboard focus is on a button of the cover or of a note, which is about to go. */
  get #hasFocus(): boolean {
    return this.#root.activeElement?.matches(".cover *, .note *") ?? false;
  }

  // ---- Opening a run ------------------------------------------------------------------------

  #reopen(): void {
    this.#left = undefined;
    // Commands belong to the run that was loading when they were given.
    if (this.#isLoading && this.#loadingRun !== "" && this.#loadingRun !== this.#namedRun)
      this.#waiting = [];
    if (this.#isOpen) this.#open();
  }

  /** Tells runs apart; empty while the tag has no scenario, or may not be parsed to its end. */
  get #namedRun(): string {
    const source = this.#written ?? this.getAttribute("src") ?? "";
    const isPartial = document.readyState === "loading" && !this.#isSet;
    return source === "" || isPartial ? "" : `${this.getAttribute("seed")} ${source}`;
  }

  /** Reads the tag, and takes the room that the run needs: nothing moves when it comes. */
  #read(): Settings {
    const settings = readSettings((name) => this.getAttribute(name));
    this.#box.style.setProperty("--hb-height", `${settings.heightPx}px`);
    return settings;
  }

  #settings(): Settings | undefined {
    try {
      return this.#read();
    } catch (error: unknown) {
      this.#refuse(error);
      return undefined;
    }
  }

  #open(): void {
    this.#sight?.disconnect();
    this.#isOpen = true;
    const settings = this.#settings();
    this.#turn += 1;
    this.#isLoading = settings !== undefined;
    this.#loadingRun = this.#namedRun;
    if (settings === undefined) return;
    if (!this.#player) this.#showCover(settings);
    void this.#load(settings.controls, this.#turn);
  }

  async #load(controls: Controls, turn: number): Promise<void> {
    try {
      const [text, make] = await Promise.all([
        this.#readText().then((read) => loadWithProgress(read, this.#box)),
        playerFor(controls),
      ]);
      if (turn !== this.#turn) return;
      // Some of it may have changed meanwhile.
      const settings = this.#read();
      this.#isLoading = false;
      if (!this.#left) this.#text = text;
      const { timeUs = settings.atUs, playing = settings.autoplay } = this.#left ?? {};
      this.#isReady = false;
      this.#earlyEnd = undefined;
      const hadFocus = this.#hasFocus;
      this.#uncover();
      const player = (this.#player ??= make(this.#tag()));
      player.set(settings);
      player.open(withSeed(text, settings.seed), { timeUs, playing });
      if (hadFocus) player.focus();
      for (const command of this.#waiting.splice(0)) command(player.controller);
    } catch (error: unknown) {
      if (turn === this.#turn) this.#refuse(error);
    }
  }

  async #readText(): Promise<string> {
    if (document.readyState === "loading")
      // What stands between the tags may still be on its way.
      await new Promise((resolve) => document.addEventListener("DOMContentLoaded", resolve));
    if (this.#left) return this.#left.text;
    const written = this.#written;
    return written === undefined ? fetchText(this.getAttribute("src") ?? "") : checkLength(written);
  }

  #tag(): Tag {
    return {
      element: this,
      root: this.#root,
      box: this.#box,
      fallback: this.#fallback,
      hasPoster: this.#fallback
        .assignedElements()
        .some((shown) => shown.matches("img,svg,:has(img,svg)")),
      tell: (name, detail) => this.#pass(name, detail),
      miss: (message) => this.#note(message, true),
    };
  }

  /** `ready` comes first: what lies before the instant at which a run opens is no news. */
  #pass<K extends keyof Told>(name: K, detail: Told[K]): void {
    const now = (): void => tell(this, name, detail);
    this.#isReady ||= name === "ready";
    if (this.#isReady || name === "error") now();
    else if (name === "end") this.#earlyEnd = now;
    if (name === "ready") this.#earlyEnd?.();
  }

  /** What cannot be played is said over what stands between the tags. */
  #refuse(error: unknown): void {
    const isBad = error instanceof BadTag;
    if (isBad) this.#waiting = [];
    else console.error("happens-before:", error);
    const hadFocus = this.#hasFocus;
    this.#leave();
    this.#note(isBad ? error.message : texts.cannotPlayHere, !isBad);
    if (hadFocus) this.#box.querySelector("button")?.focus({ preventScroll: true });
  }

  /** Says it over all that is there. What a network may have kept away can be tried again. */
  #note(message: string, again: boolean): void {
    const note = document.createElement("p");
    note.className = "note";
    note.setAttribute("role", "alert");
    note.append(message);
    if (again) {
      const button = document.createElement("button");
      button.append(texts.tryAgain);
      button.addEventListener("click", () => {
        this.#leave();
        this.#open();
        if (this.#waiting.length > 0) this.#cover?.showStarting();
        this.#cover?.focus();
      });
      note.append(" ", button);
    }
    this.#box.querySelector(".note")?.remove();
    this.#box.prepend(note);
    tell(this, "error", { message, diagnostics: [] });
  }
}

/** The box that a player lives in, with what it looks like before there is one. */
function furnish(root: ShadowRoot): HTMLElement {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(STYLE);
  root.adoptedStyleSheets = [sheet];
  const box = document.createElement("div");
  box.className = "box";
  root.append(box);
  return box;
}

/** As the properties of other elements take whatever they are given: the engine would not. */
const asText = (value: unknown): string => String(value);

function tell<K extends keyof Told>(tag: HTMLElement, name: K, detail: Told[K]): void {
  tag.dispatchEvent(new CustomEvent(name, { detail }));
}

/** Fetches the player that the tag asks for. */
async function playerFor(controls: Controls): Promise<(tag: Tag) => Player> {
  if (controls === "full") return (await import("./full.js")).makeFull;
  return (await import("./small.js")).makeSmall;
}

declare global {
  interface HTMLElementTagNameMap {
    "happens-before": HappensBefore;
  }
}
