// The minimal player: a run with a caption over it and one bar under it.

import * as texts from "#texts";
import PICTURE_STYLE from "../generated/picture.css?inline";
import { captionOrTitleOf } from "../player/panels/caption.js";
import type { Clock } from "../engine/clock.js";
import { Controller } from "../player/controller.js";
import { Refused } from "../engine/guard.js";
import type { Opening } from "../engine/opening.js";
import { screen } from "../engine/screen.js";
import type { Session } from "../engine/session.js";
import type { Stage } from "../player/stage/stage.js";
import { Surroundings } from "../shared/surroundings.js";
import { Bar, barMarkup } from "./bar.js";
import type { BarHost } from "./bar.js";
import { HostTheme } from "../shared/theme.js";
import { find } from "./find.js";
import { readMoment } from "./moment.js";
import type { Moment } from "./moment.js";
import type { Pane, PaneHost } from "./pane.js";
import type { Player, Tag } from "./player.js";
import { addPlaygroundLink } from "./playground-link.js";
import { isPictured } from "./settings.js";
import type { Settings, View } from "./settings.js";
import { adopt } from "./sheets.js";
import SMALL_STYLE from "./small.css?inline";
import { StagePane, stageMarkup } from "./stage-pane.js";
import * as words from "./words.js";

const LOOK_EVERY_MS = 100;
/** The way through a run without an end is so long at first, virtual µs. */
const SPAN_US = 10_000_000;

/** Views that are fetched when a tag asks for them. */
const PANES: { [V in View]?: () => Promise<{ openPane(host: PaneHost, box: HTMLElement): Pane }> } =
  {
    spacetime: () => import("./spacetime-pane.js"),
    history: () => import("./history-pane.js"),
  };

/** Makes the minimal player of a tag. The engine must be loaded. */
export const makeSmall = (tag: Tag): Player => new SmallPlayer(tag);

/** What stands in the box. */
const markup = (): string =>
  `<div class="frame"><p class="caption" part="caption"></p><div class="views"></div><div class="fallback"></div><div class="bar" part="bar">${barMarkup()}</div><div class="announcer unseen" aria-live="polite"></div><div class="probe" aria-hidden="true"></div></div>`;

/** The player of one tag. */
class SmallPlayer implements Player, PaneHost, BarHost {
  readonly controller: Controller;
  readonly #tag: Tag;
  readonly #box = document.createElement("div");
  readonly #sections = new Map<View, HTMLElement>();
  readonly #stage: StagePane;
  readonly #bar: Bar;
  readonly #panes = new Map<View, Pane>();
  readonly #surroundings: Surroundings;
  readonly #theme: HostTheme;
  #settings: Settings | undefined;
  #moment: Moment | undefined;
  /** Why there is no run. */
  #failure: Error | undefined;
  /** Whether the run is shown, and not what stands between the tags. */
  #shown = false;
  #lookedMs = 0;
  #toldMs = 0;
  #spanUs = SPAN_US;

  constructor(tag: Tag) {
    this.#tag = tag;
    adopt(this.root, PICTURE_STYLE, SMALL_STYLE, words.STYLE);
    tag.box.replaceChildren(this.#box);
    this.#box.innerHTML = markup();
    this.#find(".fallback").append(tag.fallback);
    this.#surroundings = new Surroundings(tag.element, {
      themeChanged: () => this.#restyle(),
      sightChanged: () => this.clock?.setVisible(this.#surroundings.visible),
      // A layout may change the tag's height, which the browser reports as an error of the page
      // if it happens within the notice of a new size.
      sizeChanged: () => {
        window.requestAnimationFrame(() => {
          if (!this.#box.isConnected) return;
          this.#stage.layout();
          this.#draw();
        });
      },
    });
    this.controller = new Controller(
      {
        seeksInSlices: true,
        surroundings: this.#surroundings,
        tell: tag.tell,
        opened: (session) => this.#opened(session),
        failed: (error) => {
          this.#failure = error instanceof Error ? error : new Error(String(error));
          this.#render();
        },
        engaged: () => this.#show(),
        frame: (happened) => this.#frame(happened),
        jumped: () => this.#jumped(),
        state: () => this.#look(),
      },
      screen,
    );
    this.#bar = new Bar(this, this.#find(".bar"));
    addPlaygroundLink(this.#find(".bar"), tag.element, () => {
      const { digest, scenario: text, time: timeUs } = this.controller;
      return { text, timeUs, digest };
    });
    const box = this.#section("stage");
    box.innerHTML = stageMarkup();
    this.#render();
    this.#stage = new StagePane(box, this.#find(".probe"), (extraPx) =>
      tag.box.style.setProperty("--hb-extra-height", `${extraPx}px`),
    );
    this.controller.announcer.attach(this.#find(".announcer"));
    this.#theme = new HostTheme(this.#box, () => this.#restyle());
    this.#surroundings.connect();
    this.#surroundings.observe([box]);
    this.controller.enable();
  }

  // ---- What the tag, the bar and the views ask ---------------------------------------------

  get session(): Session | undefined {
    return this.controller.session;
  }

  get clock(): Clock | undefined {
    return this.controller.clock;
  }

  get root(): ShadowRoot {
    return this.#tag.root;
  }

  get stage(): Stage {
    return this.#stage.stage;
  }

  open(text: string, opening: Opening): void {
    this.#failure = undefined;
    this.#moment = undefined;
    this.#closePanes();
    this.controller.open(text, opening);
  }

  set(settings: Settings): void {
    this.#settings = settings;
    this.controller.replay = { fromUs: settings.atUs, loop: settings.loop };
    this.#theme.set(settings.theme);
    this.#openPanes();
    this.#look();
    this.#stage.allowGrowth(settings.views.includes("stage") && !settings.hasHeight);
  }

  seek(timeUs: number): void {
    this.controller.seek(timeUs);
  }

  focus(): void {
    this.#bar.focus();
  }

  close(): void {
    this.controller.close();
    this.#closePanes();
    this.#theme.close();
    this.#surroundings.disconnect();
    this.#tag.box.style.removeProperty("--hb-extra-height");
    this.#box.remove();
  }

  // ---- A run begins ------------------------------------------------------------------------

  #opened(session: Session): void {
    this.#spanUs = session.read((engine) => engine.end()) ?? SPAN_US;
    if (!this.#tag.hasPoster || !isPictured(this.#views)) this.#show();
    this.#jumped();
    this.#openPanes();
  }

  /** Fetches the views that the tag wants and that are not in the minimal player. */
  #openPanes(): void {
    this.#closePanes(this.#views);
    if (this.session === undefined) return;
    for (const view of this.#views)
      if (view in PANES && !this.#panes.has(view)) void this.#openPane(view);
  }

  #closePanes(but: readonly View[] = []): void {
    for (const [view, pane] of this.#panes) {
      if (but.includes(view)) continue;
      pane.close();
      this.#panes.delete(view);
    }
  }

  async #openPane(view: View): Promise<void> {
    this.#show();
    const fetched = await PANES[view]?.().catch((): undefined => {
      if (this.#box.isConnected) this.#tag.miss(texts.viewNotFetched);
    });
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

  #frame(happened: boolean): void {
    if (happened) this.#refresh();
    if (performance.now() - this.#lookedMs >= LOOK_EVERY_MS) this.#look();
    this.#draw();
  }

  #jumped(): void {
    this.#stage.forget();
    this.#refresh();
    this.#look();
    this.#draw();
  }

  #refresh(): void {
    if (this.session === undefined) return;
    const labels = this.#stage.refresh(this.session);
    for (const pane of this.#panes.values()) pane.take();
    this.controller.reportNodes(labels);
  }

  #look(): void {
    this.#lookedMs = performance.now();
    if (this.session === undefined) return;
    this.session.narrator.showsSecondLine = this.#views.includes("story");
    this.#moment = readMoment(this.session, this.#views) ?? this.#moment;
    for (const pane of this.#panes.values()) pane.look();
    if (this.#moment) this.controller.report(this.#moment);
    this.#render();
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
    const { time } = this.controller;
    if (moment && story)
      words.showStory(this.#section("story"), moment, (timeUs) => this.seek(timeUs));
    if (moment && script) words.showScript(this.#section("script"), moment, time);
    const { caption: usual, violated } = captionOrTitleOf(moment);
    const limit = violated ? undefined : this.session?.limit;
    let caption = limit === undefined ? usual : texts.runStoppedAt(limit);
    if (this.session?.lacksModule) caption = `${texts.moduleCannotRun} ${texts.moduleRemedy}`;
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

  /** The text cannot be played, or the engine has stopped. */
  get #refused(): boolean {
    return this.#failure !== undefined || (this.session?.stopped ?? "") !== "";
  }

  /** Says why there is no run, once. */
  #refuse(frame: HTMLElement, refused: boolean): void {
    const before = frame.querySelector(".refusal");
    const failure = this.#failure;
    const wrong = failure instanceof Refused ? failure.diagnostics : [];
    const stopped = wrong.length > 0 ? "" : (failure?.message ?? this.session?.stopped ?? "");
    const now = refused ? words.refusal(this.controller.scenario, wrong, stopped) : undefined;
    if (now?.textContent === before?.textContent) return;
    before?.remove();
    if (now) frame.prepend(now);
  }

  // A hand waits for nothing that a script has asked.

  toggle(): void {
    if (this.controller.playing) this.clock?.pause();
    else this.controller.playNow();
  }

  scrub(timeUs: number): void {
    this.controller.seekNow(timeUs);
  }

  #find(selector: string): HTMLElement {
    return find(this.#box, selector, HTMLElement);
  }
}
