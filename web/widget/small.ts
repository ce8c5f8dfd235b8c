// The small player: a run with a sentence over it and one bar under it. Loads what it takes to play
// and nothing else; the whole engine comes when something is asked that only it knows.

import * as texts from "#texts";
import PICTURE_STYLE from "../generated/picture.css?inline";
import engineUrl from "../generated/tag.wasm.gzip?url";
import { Announcer } from "../player/announce.js";
import { CaptionKeeper } from "../player/caption.js";
import { loadEngine, NeedsWhole, PlayingEngine, Refused } from "../player/engine.js";
import { clockText } from "../player/format.js";
import { Handover } from "../player/handover.js";
import type { HandoverHost } from "../player/handover.js";
import type { CheckView, Diagnostic, Violation } from "../player/interface.js";
import { screen } from "../player/screen.js";
import { Session } from "../player/session.js";
import type { Stage } from "../player/stage.js";
import { Surroundings } from "../player/surroundings.js";
import { Bar, barMarkup, LAB } from "./bar.js";
import type { BarHost } from "./bar.js";
import { Commands } from "./commands.js";
import type { Commanded, Need } from "./commands.js";
import { HostTheme } from "../player/theme.js";
import { find } from "./find.js";
import { readMoment } from "./moment.js";
import type { Moment } from "./moment.js";
import type { Pane, PaneHost } from "./pane.js";
import type { Opened, Player, Tag } from "./player.js";
import { BEYOND, RAFT } from "./raft.js";
import { reach } from "./reach.js";
import { LOOP_PAUSE_MS } from "./settings.js";
import type { Settings, View } from "./settings.js";
import { adopt } from "./sheets.js";
import SMALL_STYLE from "./small.css?inline";
import { StagePane, stageMarkup } from "./stage-pane.js";

const LOOK_EVERY_MS = 100;
/** The way through a run without an end is so long at first, virtual µs. */
const SPAN_US = 10_000_000;

/** Views that are fetched when a tag asks for them. */
const PANES: { [V in View]?: () => Promise<{ openPane(host: PaneHost, box: HTMLElement): Pane }> } =
  {
    spacetime: () => import("./spacetime-pane.js"),
    history: () => import("./history-pane.js"),
  };

/** What a run is in words, fetched when a tag shows some of it, or cannot play. */
let words: typeof import("./words.js") | undefined;

/** Fetches the small engine, unless the text is for another; what it gives makes players. */
export async function makeSmall(text: string): Promise<(tag: Tag) => Player> {
  if (!text || (RAFT.test(text) && !BEYOND.test(text))) await loadEngine(engineUrl);
  return (tag) => new SmallPlayer(tag);
}

/** What stands in the box. */
const markup = (): string =>
  `<div class="frame"><p class="caption" part="caption"></p><div class="views"></div><div class="fallback"></div><div class="bar" part="bar">${barMarkup()}</div><div class="announcer unseen" aria-live="polite"></div><div class="probe" aria-hidden="true"></div></div>`;

/** The player of one tag. */
class SmallPlayer implements Player, Commanded, HandoverHost, PaneHost, BarHost {
  session: Session | undefined;
  readonly #tag: Tag;
  readonly #box = document.createElement("div");
  readonly #sections = new Map<View, HTMLElement>();
  readonly #stage: StagePane;
  readonly #bar: Bar;
  readonly #panes = new Map<View, Pane>();
  readonly #caption = new CaptionKeeper();
  readonly #announcer = new Announcer();
  readonly #handover = new Handover(this);
  readonly #surroundings: Surroundings;
  readonly #theme: HostTheme;
  #settings: Settings | undefined;
  #text = "";
  #opened: Opened = { timeUs: 0, playing: false };
  readonly #commands = new Commands(this);
  #moment: Moment | undefined;
  #wrong: readonly Diagnostic[] = [];
  /** Whether the run is shown, and not what stands between the tags. */
  #shown = false;
  /** Whether it has asked for `words`, and their styles. */
  #hasWords = false;
  #lookedMs = 0;
  #toldMs = 0;
  #spanUs = SPAN_US;
  /** Grows with each instant that is wanted. */
  #goal = 0;
  /** The last one is not reached yet. */
  #isOnItsWay = false;
  /** The run of which `ready` has been told. */
  #ready: Session | undefined;
  /** Grows with each `pause`, which ends a loop that rests. */
  #rest = 0;

  constructor(tag: Tag) {
    this.#tag = tag;
    adopt(this.root, PICTURE_STYLE, SMALL_STYLE);
    tag.box.replaceChildren(this.#box);
    this.#box.innerHTML = markup();
    this.#find(".fallback").append(tag.fallback);
    this.#bar = new Bar(this, this.#find(".bar"));
    const box = this.#section("stage");
    box.innerHTML = stageMarkup();
    this.#render();
    this.#stage = new StagePane(box, this.#find(".probe"));
    this.#announcer.attach(this.#find(".announcer"));
    this.#theme = new HostTheme(this.#box, () => this.#restyle());
    this.#surroundings = new Surroundings(tag.element, {
      themeChanged: () => this.#restyle(),
      sightChanged: () => this.clock?.setVisible(this.#surroundings.visible),
      sizeChanged: () => {
        this.#stage.layout();
        this.#draw();
      },
    });
    this.#surroundings.connect();
    this.#surroundings.observe([box]);
  }

  // ---- What the tag asks -------------------------------------------------------------------

  get clock(): Session["clock"] | undefined {
    return this.session?.clock;
  }

  get root(): ShadowRoot {
    return this.#tag.root;
  }

  get stage(): Stage {
    return this.#stage.stage;
  }

  get scenario(): string {
    return this.session?.text ?? this.#text;
  }

  get time(): number {
    return Math.floor(this.clock?.now ?? this.#opened.timeUs);
  }

  get digest(): string {
    this.clock?.settle();
    return this.session?.read((engine) => engine.digest()) ?? "";
  }

  get verdicts(): readonly CheckView[] {
    return this.session?.read((engine) => engine.checks()) ?? [];
  }

  get ended(): boolean {
    return this.session?.read((engine) => engine.ended()) ?? false;
  }

  get playing(): boolean {
    return this.clock?.playing ?? false;
  }

  open(text: string, opened: Opened): void {
    this.#text = text;
    this.#opened = opened;
    this.#wrong = [];
    this.#commands.drop();
    this.#isOnItsWay = false;
    this.#hasWords = false;
    this.#closePanes();
    this.session?.dispose();
    this.session = undefined;
    this.#moment = undefined;
    this.#start();
  }

  set(settings: Settings): void {
    this.#settings = settings;
    this.#theme.set(settings.theme);
    this.#openPanes();
    this.#look();
  }

  play(): void {
    this.#ask(() => this.#play());
  }

  pause(): void {
    this.#rest += 1;
    this.#ask((session) => session.clock.pause());
  }

  seek(timeUs: number): void {
    this.#ask(() => this.scrub(timeUs));
  }

  step(): void {
    this.#ask((session) => {
      this.#show();
      session.step();
    }, "instant");
  }

  stepBack(): void {
    this.#ask((session) => session.stepBack(), "engine");
  }

  apply(action: string): void {
    this.#ask((session) => {
      try {
        session.act(action);
      } catch (error: unknown) {
        if (!(error instanceof Refused)) throw error;
        const { message, diagnostics } = error;
        this.#tag.tell("error", { message, diagnostics });
      }
    }, "engine");
  }

  close(): void {
    this.#goal += 1;
    this.session?.dispose();
    this.session = undefined;
    this.#closePanes();
    this.#theme.close();
    this.#surroundings.disconnect();
    this.#box.remove();
  }

  #ask(command: (session: Session) => void, need?: Need): void {
    if (this.#wrong.length > 0) return;
    this.#commands.add(() => this.session && command(this.session), need);
  }

  isReady(need: Need): boolean {
    return this.session !== undefined && (need === "run" || !this.#isOnItsWay);
  }

  whenWhole(command: () => void): void {
    if (this.session === undefined) return;
    this.#show();
    this.#handover.whenWhole(this.session, command);
  }

  #seek(session: Session, timeUs: number): void {
    this.#goal += 1;
    const goal = this.#goal;
    this.#isOnItsWay = true;
    const stays = (): boolean => goal === this.#goal && session === this.session;
    reach(session, timeUs, stays, () => {
      if (!stays()) return;
      this.#isOnItsWay = false;
      // Not in the midst of what has asked for it.
      queueMicrotask(() => this.#arrived());
    });
  }

  // ---- A run begins ------------------------------------------------------------------------

  #start(): void {
    let session: Session;
    try {
      session = new Session(this.#text, screen, this.#listener);
    } catch (error: unknown) {
      if (error instanceof NeedsWhole)
        this.#goBeyond().catch((reason: unknown) => this.refuseWaiting(reason));
      else this.refuseWaiting(error);
      return;
    }
    this.session = session;
    const { clock } = session;
    const { timeUs, playing } = this.#opened;
    const moves = playing && !this.#surroundings.reducedMotion;
    clock.setReduced(this.#surroundings.reducedMotion);
    clock.setVisible(this.#surroundings.visible);
    this.#spanUs = session.read((engine) => engine.end()) ?? SPAN_US;
    if (timeUs > 0) this.#seek(session, timeUs);
    // A picture says nothing of a story or a text.
    const isPictured = /^(?:stage|spacetime)$/.test(this.#views.join());
    if (moves || !this.#tag.hasPoster || !isPictured) this.#show();
    this.#jumped();
    if (moves) clock.play();
    this.#openPanes();
    this.#arrived();
  }

  /** It is ready when it first stands at the instant that is wanted. */
  #arrived(): void {
    if (this.session && !this.#isOnItsWay && this.#ready !== this.session) {
      this.#ready = this.session;
      this.#tag.tell("ready", { time: this.time, digest: this.digest });
    }
    this.#commands.goOn();
  }

  /** The engine that is there cannot play it. */
  async #goBeyond(): Promise<void> {
    const tried = PlayingEngine;
    if (!RAFT.test(this.#text)) return this.complete();
    const beyond = await import("./beyond.js");
    return beyond.goBeyond(this, tried);
  }

  complete(): Promise<void> {
    return this.#handover.complete();
  }

  openWaiting(): void {
    // Its tag may have gone meanwhile.
    if (this.#box.isConnected) this.#start();
  }

  refuseWaiting(error: unknown): void {
    if (!this.#box.isConnected) return;
    if (!(error instanceof Refused)) {
      this.#tag.refuse(error);
      return;
    }
    const { message, diagnostics } = error;
    this.#wrong = diagnostics;
    this.#commands.drop();
    this.#render();
    this.#tag.tell("error", { message, diagnostics });
  }

  adopted(session: Session): void {
    this.#stage.adopt(session);
  }

  say(message: string): undefined {
    // When the handover has given up, too.
    queueMicrotask(() => this.#commands.goOnWithoutEngine());
    if (this.#box.isConnected) this.#tag.miss(message);
  }

  requestUpdate(): void {
    this.#look();
  }

  /** Fetches the views that the tag wants and that are not in the small player. */
  #openPanes(): void {
    this.#closePanes(this.#views);
    const { session } = this;
    if (session === undefined) return;
    for (const view of this.#views)
      if (view in PANES && !this.#panes.has(view))
        this.#handover.whenWhole(session, () => void this.#openPane(view));
  }

  #closePanes(but: readonly View[] = []): void {
    for (const [view, pane] of this.#panes) {
      if (but.includes(view)) continue;
      pane.close();
      this.#panes.delete(view);
    }
  }

  async #openPane(view: View): Promise<void> {
    const fetched = await PANES[view]?.().catch(this.#onMissing);
    if (fetched === undefined || this.#panes.has(view) || !this.#views.includes(view)) return;
    this.#panes.set(view, fetched.openPane(this, this.#section(view)));
    this.#jumped();
  }

  /** From now on the run is seen, and no longer what stands between the tags. */
  #show(): void {
    if (this.#shown) return;
    this.#shown = true;
    this.#render();
    this.#stage.layout();
  }

  // ---- What the run tells ------------------------------------------------------------------

  readonly #listener = {
    frame: (happened: boolean) => {
      if (happened) this.#refresh();
      if (performance.now() - this.#lookedMs >= LOOK_EVERY_MS) this.#look();
      this.#draw();
    },
    jumped: () => this.#jumped(),
    state: () => this.#look(),
    violated: ({ statement }: Violation) => {
      this.#look();
      this.#announcer.announce(texts.violatedStatement(statement));
      this.#loop();
    },
    ended: () => this.#onEnd(),
    incomplete: () => this.whenWhole(() => undefined),
  };

  #jumped(): void {
    this.#stage.forget();
    this.#refresh();
    this.#look();
    this.#draw();
  }

  #refresh(): void {
    if (this.session === undefined) return;
    const { playing, now } = this.session.clock;
    const labels = this.#stage.refresh(this.session);
    for (const pane of this.#panes.values()) pane.take();
    this.#announcer.nodes(labels, playing);
    if (!playing) return;
    for (const text of labels) this.#tag.tell("event", { time: Math.floor(now), text });
  }

  #onEnd(): void {
    this.#look();
    this.#announcer.announce(texts.runEndsAt(clockText(this.time)));
    this.#loop();
  }

  /** Goes on by itself after a while, unless a hand was faster. */
  #loop(): void {
    const { time } = this;
    const rest = this.#rest;
    screen.setTimeout(() => {
      const isLeftAlone = rest === this.#rest && time === this.time && !this.playing;
      if (this.#settings?.loop && isLeftAlone) this.play();
    }, LOOP_PAUSE_MS);
  }

  #look(): void {
    this.#lookedMs = performance.now();
    if (this.session === undefined) return;
    const before = this.#moment;
    this.#moment = readMoment(this.session, this.#views) ?? before;
    for (const pane of this.#panes.values()) pane.look();
    if (this.#moment) this.#tellNews(before, this.#moment);
    this.#render();
  }

  #tellNews(before: Moment | undefined, now: Moment): void {
    if (before) {
      for (const { time, text } of now.beats.spoken.slice(before.beats.spoken.length)) {
        this.#announcer.announce(text);
        this.#tag.tell("event", { time, text });
      }
      for (const { plain, state } of now.checks)
        if (before.checks.every((old) => old.plain !== plain || old.state !== state))
          this.#tag.tell("verdict", { time: this.time, check: plain, state });
    }
    // Last: who has heard of the end listens no longer.
    if (now.ended && !before?.ended)
      this.#tag.tell("end", { time: this.time, digest: this.digest });
  }

  // ---- On the page -------------------------------------------------------------------------

  get #views(): readonly View[] {
    return this.#settings?.views ?? ["stage"];
  }

  #restyle(): void {
    // A page that goes by the system has other colours then.
    this.#theme.read();
    this.clock?.setReduced(this.#surroundings.reducedMotion);
    this.#stage.readTheme();
    this.#draw();
  }

  #draw(): void {
    const { session } = this;
    if (session === undefined) return;
    if (this.#views.includes("stage")) this.#stage.draw(session, this.#surroundings.reducedMotion);
    for (const pane of this.#panes.values()) pane.draw();
    const { now, moves } = session.clock;
    const nowMs = performance.now();
    // Each change of the digits lays the page out anew.
    if (moves && nowMs - this.#toldMs < LOOK_EVERY_MS) return;
    this.#toldMs = nowMs;
    // A run without an end goes on, and the way with it.
    while (now > this.#spanUs) this.#spanUs *= 2;
    this.#bar.show(now, this.#spanUs);
  }

  #section(view: View): HTMLElement {
    const there = this.#sections.get(view);
    if (there) return there;
    const section = document.createElement("section");
    section.className = view;
    section.part.add(view);
    this.#sections.set(view, section);
    return section;
  }

  #render(): void {
    const moment = this.#moment;
    const [story, script] = [this.#views.includes("story"), this.#views.includes("script")];
    if (!this.#hasWords && (story || script || this.#refused)) void this.#fetchWords();
    if (moment && words && story)
      words.showStory(this.#section("story"), moment, (timeUs) => this.seek(timeUs));
    if (moment && words && script) words.showScript(this.#section("script"), moment, this.time);
    const { caption, violated } = this.#caption.now(
      moment,
      this.time,
      this.playing,
      performance.now(),
    );
    const { theme = "auto", controls } = this.#settings ?? {};
    const refused = this.#refused;
    const poster = refused || !this.#shown;
    const frame = this.#find(".frame");
    frame.classList.toggle("violated", violated);
    frame.classList.toggle("own-ground", theme !== "auto");
    this.#refuse(frame, refused);
    const said = this.#find(".caption");
    said.hidden = poster;
    if (said.textContent !== (violated ? `${texts.violatedWord} ${caption}` : caption)) {
      said.textContent = caption;
      if (violated) {
        const word = document.createElement("strong");
        word.textContent = texts.violatedWord;
        said.prepend(word, " ");
      }
    }
    const shown = this.#find(".views");
    shown.inert = poster;
    const sections = this.#views.map((view) => this.#section(view));
    if (
      sections.some((section, k) => shown.children[k] !== section) ||
      shown.children[sections.length]
    )
      shown.replaceChildren(...sections);
    this.#find(".fallback").hidden = !poster;
    this.#find(".bar").hidden = controls === "none" || refused;
    const { flags = [], ended = false } = moment ?? {};
    this.#bar.look({ spanUs: this.#spanUs, flags, ended });
  }

  async #fetchWords(): Promise<void> {
    this.#hasWords = true;
    words ??= await import("./words.js").catch(this.#onMissing);
    if (words === undefined) return;
    adopt(this.root, words.STYLE);
    this.#render();
  }

  /** A part that is fetched late has not come. What is wrong with a text is said all the same. */
  readonly #onMissing = (): undefined => this.say(this.#wrong[0]?.message ?? texts.onlyPlays);

  /** The text cannot be played, or the engine has stopped. */
  get #refused(): boolean {
    return this.#wrong.length > 0 || (this.session?.stopped ?? "") !== "";
  }

  /** Says why there is no run, once. */
  #refuse(frame: HTMLElement, refused: boolean): void {
    const before = frame.querySelector(".refusal");
    const stopped = this.session?.stopped ?? "";
    const now = refused ? words?.refusal(this.#text, this.#wrong, stopped) : undefined;
    if (now?.textContent === before?.textContent) return;
    before?.remove();
    if (now) frame.prepend(now);
  }

  // A hand waits for nothing that a script has asked.

  toggle(): void {
    if (this.playing) this.clock?.pause();
    else if (this.session) this.#play();
    else this.play();
  }

  scrub(timeUs: number): void {
    if (this.session === undefined) return;
    this.#show();
    this.#seek(this.session, timeUs);
  }

  #play(): void {
    this.#show();
    const timeUs = this.#settings?.atUs ?? 0;
    // What was opened at its end has nothing to begin anew with there.
    if (this.ended) this.scrub(timeUs < this.time ? timeUs : 0);
    this.clock?.play();
  }

  /** Gives the link to the lab this run at this instant. */
  async wantLink(link: HTMLAnchorElement): Promise<void> {
    const { packFragment } = await import("../player/share.js");
    const { digest, scenario: text, time: timeUs } = this;
    link.href = `${LAB}#${await packFragment({ text, timeUs, digest })}`;
  }

  #find(selector: string): HTMLElement {
    return find(this.#box, selector, HTMLElement);
  }
}
