// One run in one player: the engine and its clock. Knows nothing of the page; whoever shows it
// listens. `live-session.ts` adds editing.

import * as texts from "#texts";
import type { Edit, Engine, Violation } from "./interface.js";
import { namesModule, runsProgram } from "./builds.js";
import { Clock, Reached } from "./clock.js";
import type { Screen, World } from "./clock.js";
import { edited, Engine as Simulator, guarded, Refused } from "./engine.js";
import { Narrator } from "./narrator.js";
import type { Headline } from "./narrator.js";
import { defaultPace, REAL_TIME } from "../shared/format.js";
import { protocolIn } from "../shared/scenario-source.js";

/** What a session tells its owner. */
export interface SessionListener {
  /** A frame has passed; `happened` when the world moved. */
  frame(happened: boolean): void;
  /** Time was moved by hand, or the text has changed: nothing may glide. */
  jumped(): void;
  /** Playing, held, quiet or an error has changed. */
  state(): void;
  /** The run came to a violation while playing. */
  violated(violation: Violation): void;
  /** The run came to its end. */
  ended(): void;
  /** A move that took several slices of time has arrived, or has been stopped. */
  computed?(): void;
}

/** A long move gives way to the page after this long, and shows its progress at this interval. */
const SLICE_MS = 40;
const PROGRESS_MS = 250;

/** A stranger's program or a long run can take any amount of time, so it must give way to the page. */
function createEngine(text: string): Engine {
  const engine = new Simulator(text);
  engine.yield_to_page();
  return engine;
}

/** A run being watched. */
export class Session {
  readonly clock: Clock;
  readonly narrator: Narrator;
  /** It was recorded elsewhere: it can be watched, not changed. */
  readonly recorded: boolean;
  /** Why the engine stopped, when it did. */
  stopped = "";
  /** Grows when the text has become another: what was known of the run may no longer be so. */
  revision = 0;

  /** The text as it was last read; kept when the engine has stopped. */
  lastText = "";

  /** Whether the nodes run the user's own program. */
  runsProgram: boolean;

  readonly #listener: SessionListener;
  readonly #showsFlows: boolean;
  readonly #screen: Screen;
  #engine: Engine;
  /** The timeout for the next slice of a move. */
  #nextSlice: number | undefined;
  /** Called if that move arrives. */
  #onArrival: (() => void) | undefined;
  /** The times of the `at` lines in order, and the revision that they were read from. */
  #lineTimes: { revision: number; times: number[] } | undefined;

  /** Of a text; or of a recording of its run, which is then watched and not played. */
  constructor(text: string, screen: Screen, listener: SessionListener, recording?: Engine) {
    this.#listener = listener;
    this.#engine = recording ?? guarded(() => createEngine(text));
    this.#screen = screen;
    this.recorded = recording !== undefined;
    this.runsProgram = !this.recorded && runsProgram(text);
    this.lastText = text;
    const world = this.#world();
    this.narrator = new Narrator({
      time: () => world.time(),
      advance: (until) => world.advance(until),
      seek: (time) => this.read((engine) => engine.seek(time)),
      beats: () => this.read((engine) => engine.beats().spoken) ?? [],
      violation: () => this.read((engine) => engine.violation()),
      isDesign: () => protocolIn(this.lastText) === "system",
      hasRandomFaults: () => /^\s*chaos\b/m.test(this.lastText),
    });
    this.clock = new Clock(
      world,
      screen,
      {
        onFrame: (happened) => listener.frame(happened),
        onState: () => listener.state(),
        onStop: (reached) => this.#onStop(reached),
      },
      this.narrator,
    );
    const description = guarded(() => this.#engine.describe());
    this.#showsFlows = description.shows_flows;
    this.clock.paceUs = this.#showsFlows ? REAL_TIME : defaultPace(description.median_flight);
    this.clock.defaultPaceUs = this.clock.paceUs;
    this.narrator.reset();
  }

  /** Reads from the engine; when the engine has failed, what was asked for is missing. */
  read<T>(question: (engine: Engine) => T): T | undefined {
    if (this.stopped !== "") return undefined;
    try {
      return guarded(() => question(this.#engine));
    } catch (error: unknown) {
      if (error instanceof Refused) throw error;
      this.#fail(error);
      return undefined;
    }
  }

  get text(): string {
    this.lastText = this.read((engine) => engine.text()) ?? this.lastText;
    return this.lastText;
  }

  /** Whether the nodes stay idle, because the page cannot run their module. */
  get lacksModule(): boolean {
    return this.runsProgram && namesModule(this.lastText);
  }

  /** The world's cursor, virtual µs. */
  get time(): number {
    return this.read((engine) => engine.time()) ?? this.clock.now;
  }

  /** The limit at which the run has stopped, if the cursor is there. */
  get limit(): string | undefined {
    return this.read((engine) => engine.limit());
  }

  /** On to the end of this millisecond, so that a line is written in whole ms: while playing
   * always, at rest only when nothing happens on the way. */
  protected settleForLine(): void {
    this.clock.settle();
    if (this.clock.held) return;
    const target = Math.ceil((this.time + 1) / 1000) * 1000 - 1;
    const free = (this.read((engine) => engine.next_time()) ?? 0) > target;
    if (this.clock.playing || free) this.clock.settleBeforeMillisecond();
  }

  /** Does it now, by writing a line. Throws `Refused` and changes nothing when it cannot. */
  act(action: string): { edit: Edit; rewrites: boolean } | undefined {
    this.#cancelSlices();
    this.settleForLine();
    const before = this.text;
    const rewrites = this.read((engine) => engine.head() > engine.time() + 1000) ?? false;
    const edit = this.read((engine) => engine.act(action));
    if (edit === undefined) return undefined;
    this.revision += 1;
    this.remember(before, edit);
    // On to the line itself, so that what was done is seen at once.
    this.narrator.reset();
    this.narrator.read(Infinity);
    this.clock.advanceTo(edit.at);
    this.#listener.jumped();
    return { edit, rewrites };
  }

  /** Plays another scenario to the same instant. Throws `Refused`. */
  protected replaceText(text: string): void {
    const { time } = this;
    this.#engine = this.read((engine) => edited(engine, text, createEngine)) ?? this.#engine;
    this.runsProgram = runsProgram(text);
    this.#cancelSlices();
    if (this.read((engine) => engine.yielded()))
      this.#goOn((engine) => this.#seekSlice(engine, time), performance.now());
  }

  /** What a line has changed: the text before it, and the line if a hand has written one. */
  protected remember(_before: string, _written?: Edit): void {}

  seek(timeUs: number): void {
    const end = this.read((engine) => engine.end()) ?? Infinity;
    const target = Math.max(0, Math.min(Math.floor(timeUs), end));
    this.compute((engine) => this.#seekSlice(engine, target));
  }

  /** Whether a move is under way. The clock is held meanwhile. */
  get isComputing(): boolean {
    return this.#nextSlice !== undefined;
  }

  /** Moves the run by calling `slice` until it returns true, and lets the page work in between. A
   * short move is done at once. Any other move, edit or action cancels this one. */
  compute(slice: (engine: Engine) => boolean): void {
    this.#cancelSlices();
    if (!this.#runSlices(slice)) this.#goOn(slice, performance.now());
    this.moved();
  }

  /** Stays where the move that is under way has got to. */
  stopComputing(): void {
    this.#cancelSlices();
    this.moved();
  }

  /** Calls back when the move that is under way arrives, but not if it is cancelled. */
  onArrival(callback: () => void): void {
    this.#onArrival = callback;
  }

  #seekSlice(engine: Engine, timeUs: number): boolean {
    engine.seek(timeUs);
    return !engine.yielded();
  }

  /** Returns true if the move has arrived. */
  #runSlices(slice: (engine: Engine) => boolean): boolean {
    const deadlineMs = performance.now() + SLICE_MS;
    while (this.read(slice) === false) if (performance.now() > deadlineMs) return false;
    return true;
  }

  #goOn(slice: (engine: Engine) => boolean, shownMs: number): void {
    const isFirst = !this.isComputing;
    this.#nextSlice = this.#screen.setTimeout(() => {
      if (this.#runSlices(slice)) {
        const arrived = this.#onArrival;
        this.stopComputing();
        arrived?.();
        return;
      }
      const isDue = performance.now() > shownMs + PROGRESS_MS;
      this.#goOn(slice, isDue ? performance.now() : shownMs);
      if (isDue) this.moved();
    }, 0);
    this.clock.follow();
    if (isFirst) this.clock.hold("compute");
  }

  #cancelSlices(): void {
    if (this.#nextSlice === undefined) return;
    this.#screen.clearTimeout(this.#nextSlice);
    this.#nextSlice = undefined;
    this.#onArrival = undefined;
    this.clock.follow();
    this.clock.release("compute");
    this.#listener.computed?.();
  }

  /** Goes to an instant and shows the first of its headlines that `pick` accepts. */
  seekHeadline(timeUs: number, pick: (headline: Headline) => boolean): void {
    this.#cancelSlices();
    this.read((engine) => engine.seek(timeUs));
    this.moved(pick);
  }

  step(): void {
    this.clock.pause();
    this.compute((engine) => !engine.step() || !engine.yielded());
  }

  stepBack(): void {
    this.clock.pause();
    this.#cancelSlices();
    this.read((engine) => engine.step_back());
    this.moved();
  }

  /** Seeks to just before a whole millisecond, so that an action there is written in whole ms. The
   * run's end is the exception, because a run that stops short of it has not ended. */
  scrub(timeUs: number): void {
    const end = this.read((engine) => engine.end()) ?? Infinity;
    const wholeUs = Math.round(timeUs / 1000) * 1000;
    if (Math.max(timeUs, wholeUs) >= end) this.seek(end);
    else this.seek(timeUs < 1000 ? 0 : wholeUs - 1);
  }

  /** Starts over from the text after the engine failed. */
  revive(text: string): void {
    this.stopped = "";
    this.lastText = text;
    this.revision += 1;
    try {
      this.#engine = guarded(() => createEngine(text));
      this.runsProgram = runsProgram(text);
      this.moved();
    } catch (error: unknown) {
      this.#fail(error);
    }
  }

  dispose(): void {
    this.clock.pause();
    this.#cancelSlices();
    if (this.stopped === "") this.#engine.free();
    this.stopped = texts.runClosed;
  }

  #world(): World {
    return {
      time: () => this.read((engine) => engine.time()) ?? this.clock.now,
      // A ghost that fades in the rack is a change, too; and nothing comes after the end.
      nextTime: () =>
        this.read((engine) =>
          Math.min(
            engine.next_time(),
            engine.fades(),
            this.#nextLine(engine),
            engine.end() ?? Infinity,
          ),
        ) ?? Infinity,
      advance: (until) => {
        const reached: Reached = this.read((engine) => engine.advance(until)) ?? Reached.End;
        return reached === Reached.Budget && this.limit !== undefined ? Reached.End : reached;
      },
      quietUntil: (limit) => this.read((engine) => engine.quiet_until(limit)) ?? 0,
      // Under heavy traffic a single event changes nothing that can be seen.
      stepChange: () =>
        this.#showsFlows
          ? this.narrator.play(this.time + this.clock.paceUs) !== Reached.End
          : (this.read((engine) => engine.step_change()) ?? false),
    };
  }

  /** The time of the next `at` line. A caption falls due then, although it is no event. */
  #nextLine(engine: Engine): number {
    const { revision } = this;
    if (this.#lineTimes?.revision !== revision) {
      const times = engine.lines().flatMap(({ at }) => at ?? []);
      this.#lineTimes = { revision, times: times.toSorted((a, b) => a - b) };
    }
    const now = engine.time();
    return this.#lineTimes.times.find((time) => time > now) ?? Infinity;
  }

  /** Another instant, or another text: nothing may glide. */
  protected moved(pick?: (headline: Headline) => boolean): void {
    this.clock.follow();
    this.narrator.reset(pick);
    this.#listener.jumped();
  }

  #onStop(reached: Reached): void {
    if (this.stopped !== "") return;
    const violation = this.read((engine) => engine.violation());
    this.#listener.frame(true);
    if (reached === Reached.Violation && violation) this.#listener.violated(violation);
    if (reached === Reached.End) this.#listener.ended();
  }

  #fail(error: unknown): void {
    this.stopped = error instanceof Error ? error.message : "unknown";
    this.clock.pause();
    this.#listener.state();
  }
}
