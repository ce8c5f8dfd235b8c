// A session ties together the engine and the clock of one run. It does not touch the DOM; the
// player observes it through a listener. `live-session.ts` adds editing.

import * as texts from "#texts";
import type { Edit, Engine, Violation } from "./interface.js";
import { namesModule, runsProgram } from "./builds.js";
import { Clock, QUIET_TAIL_S, Reached, reachedOf } from "./clock.js";
import type { Screen, World } from "./clock.js";
import { edited, Engine as Simulator, guarded, Refused } from "./engine.js";
import { stackOf, Trapped } from "./guard.js";
import { instances } from "./instances.js";
import { Narrator } from "./narrator.js";
import type { Headline } from "./narrator.js";
import { hasGoals } from "./opening.js";
import { Scout } from "./scout.js";
import { defaultPace, REAL_TIME } from "../shared/format.js";
import { protocolIn } from "../shared/scenario-source.js";
import { hasLine } from "../shared/scenario-line.js";

/** The session's callbacks to its owner. */
export interface SessionListener {
  /** Called after each frame. `happened` is true if the world advanced. */
  frame(happened: boolean): void;
  /** Called after a seek or an edit. The picture must update without animation. */
  jumped(): void;
  /** Called when the playback state changes or the engine fails. */
  state(): void;
  /** Playback reached a violation. */
  violated(violation: Violation): void;
  /** Playback reached the end of the run. */
  ended(): void;
  /** A seek that took several time slices has finished or been cancelled. */
  computed?(): void;
}

/** A long seek yields to the page after `SLICE_MS`, and shows progress every `PROGRESS_MS`. */
const SLICE_MS = 40;
const PROGRESS_MS = 250;
/** How far an idle stretch is followed, in seconds of playback. */
const IDLE_AHEAD_S = 60;
/** The engine is asked again once this much of a second of playback has passed. */
const IDLE_RECHECK_S = 0.5;
/** A trap that follows another within this time is reported. */
const SECOND_TRAP_MS = 60_000;

const runsDesign = (text: string): boolean => protocolIn(text) === "system";

/** An untrusted program or a long run can take arbitrarily long, so the engine must yield. */
function createEngine(text: string, isPlain: boolean): Engine {
  const engine = new Simulator(text);
  engine.yield_to_page();
  engine.set_plain(isPlain);
  return engine;
}

/** A run being watched. */
export class Session {
  readonly clock: Clock;
  readonly narrator: Narrator;
  /** Whether the run is a recording, which is read-only. */
  readonly recorded: boolean;
  /** The error message if the engine has stopped, and otherwise empty. */
  stopped = "";
  /** The stack of that error, if it is known. */
  stack = "";
  /** The generation of the engine's instance. When it changes, pictures must be laid out again. */
  generation = instances.generation;
  /** Increases whenever the scenario changes, which invalidates anything cached about the run. */
  revision = 0;

  /** The scenario as last read from the engine. It survives an engine failure. */
  lastText = "";

  /** Whether the nodes run the user's own program. */
  runsProgram: boolean;
  /** Whether the user has chosen a speed, and so wants to see more than the captions. */
  hasOwnPace = false;
  /** Whether the user has to act on the run. */
  hasTask: boolean;

  readonly #listener: SessionListener;
  readonly #showsFlows: boolean;
  readonly #openedText: string;
  readonly #screen: Screen;
  #engine: Engine;
  #isPlain = false;
  #scout: Scout | undefined;
  #trappedMs = -Infinity;
  /** While the engine's instance is being replaced: the commands to carry out once it has been. */
  #postponed: (() => void)[] | undefined;
  /** The timeout that runs the next slice of a long seek. */
  #nextSlice: number | undefined;
  /** Where that seek is going, if it brings an edited run back to its instant. */
  #catchingUpToUs: number | undefined;
  /** Called if that seek completes. */
  #onArrival: (() => void) | undefined;
  /** The times of the `at` lines in order, and the revision that they were read from. */
  #lineTimes: { revision: number; times: number[] } | undefined;

  /** Simulates the scenario `text`, or plays back `recording` if one is given. */
  constructor(text: string, screen: Screen, listener: SessionListener, recording?: Engine) {
    this.#listener = listener;
    this.#engine = recording ?? guarded(() => createEngine(text, false));
    this.#screen = screen;
    this.recorded = recording !== undefined;
    this.runsProgram = !this.recorded && runsProgram(text);
    this.lastText = text;
    this.#openedText = text;
    this.hasTask = hasGoals(text);
    const world = this.#world();
    this.narrator = new Narrator({
      time: () => world.time(),
      advance: (until) => world.advance(until),
      seek: (time) => this.read((engine) => engine.seek(time)),
      beats: () => this.read((engine) => engine.beats().spoken) ?? [],
      violation: () => this.read((engine) => engine.violation()),
      laterViolations: () => this.read((engine) => engine.later_violations?.()) ?? [],
      isPlain: () => this.#isPlain,
      isDesign: () => runsDesign(this.lastText),
      hasRandomFaults: () => hasLine(this.lastText, "chaos"),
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

  /** Calls into the engine. Returns undefined if the engine fails, has already failed, or is being
   * replaced after a trap. */
  read<T>(question: (engine: Engine) => T): T | undefined {
    if (this.stopped !== "") return undefined;
    const { replacing } = instances;
    if (replacing) {
      void this.#resumeAfter(replacing);
      return undefined;
    }
    try {
      if (this.generation !== instances.generation) guarded(() => this.#replay());
      return guarded(() => question(this.#engine));
    } catch (error: unknown) {
      if (error instanceof Refused) throw error;
      const isFirstTrap =
        error instanceof Trapped && performance.now() > this.#trappedMs + SECOND_TRAP_MS;
      this.#trappedMs = performance.now();
      if (isFirstTrap && instances.replacing) void this.#resumeAfter(instances.replacing);
      else this.#fail(error);
      return undefined;
    }
  }

  /** Plays the run again in the engine's new instance, up to the time that is shown. */
  #replay(): void {
    this.#scout = undefined;
    this.#engine = this.#engine.reopened?.() ?? createEngine(this.lastText, this.#isPlain);
    this.generation = instances.generation;
    while (!this.#seekSlice(this.#engine, Math.floor(this.clock.now)));
  }

  async #resumeAfter(replacing: Promise<void>): Promise<void> {
    if (this.#postponed) return;
    const postponed: (() => void)[] = [];
    this.#postponed = postponed;
    await replacing;
    this.#postponed = undefined;
    if (this.stopped !== "") return;
    for (const command of postponed) command();
    this.#listener.jumped();
  }

  /** Repeats a command later, if it has found the engine's instance being replaced. */
  #repeatIfLost(command: () => void): void {
    this.#postponed?.push(command);
  }

  /** Whether the run is presented as a figure in a book, as lessons and blocks are. */
  get isPlain(): boolean {
    return this.#isPlain;
  }

  set isPlain(isPlain: boolean) {
    this.#isPlain = isPlain;
    this.read((engine) => engine.set_plain(isPlain));
  }

  /** The latest instant up to the present one at which a run of another scenario is the same as this. */
  sharedWith(text: string): number {
    const compare = (): number => {
      const copy = new Simulator(this.lastText);
      try {
        copy.seek(this.time);
        copy.begin_edit(text);
        return copy.time();
      } finally {
        copy.free();
      }
    };
    const isComparable = !this.runsProgram && protocolIn(text) === protocolIn(this.lastText);
    return (isComparable && this.read(compare)) || 0;
  }

  /** Leaves out the generated caption that sums the run up at its end. */
  omitClosingCaption(): void {
    this.narrator.omittedEnd = () => this.read((engine) => engine.end());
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

  /** How long a question plays the scenario. Without an `end`, that covers the instant on screen. */
  lengthToAnswer(): number {
    return this.read((engine) => engine.length_covering(this.clock.now)) ?? 0;
  }

  /** The limit at which the run has stopped, if the cursor is there. */
  get limit(): string | undefined {
    return this.read((engine) => engine.limit());
  }

  /**
   * Advances to the end of this millisecond, so that a new line gets a time in whole ms. While
   * paused, it does so only if that skips no event.
   */
  protected settleForLine(): void {
    this.clock.settle();
    if (this.clock.held) return;
    const target = Math.ceil((this.time + 1) / 1000) * 1000 - 1;
    const free = (this.read((engine) => engine.next_time()) ?? 0) > target;
    if (this.clock.playing || free) this.clock.settleBeforeMillisecond();
  }

  /** Performs an action now by adding a line. Throws `Refused` and changes nothing if it fails. */
  act(action: string): { edit: Edit; rewrites: boolean } | undefined {
    this.#cancelSlices();
    this.settleForLine();
    const before = this.text;
    const rewrites = this.read((engine) => engine.head() > engine.time() + 1000) ?? false;
    const edit = this.read((engine) => engine.act(action));
    if (edit === undefined) {
      this.#repeatIfLost(() => this.act(action));
      return undefined;
    }
    this.lastText = this.text;
    this.revision += 1;
    this.remember(before, edit);
    // Advance to the new line, so that its effect is visible immediately.
    this.narrator.reset();
    this.narrator.read(Infinity);
    this.clock.advanceTo(edit.at);
    // The user knows what they have done, so playback does not wait for that caption.
    this.narrator.read(Infinity);
    this.#listener.jumped();
    return { edit, rewrites };
  }

  /** Replaces the scenario and replays it to the current time. Throws `Refused`. */
  protected replaceText(text: string): void {
    const timeUs = this.#catchingUpToUs ?? this.time;
    // A design has so many events that even a run of seconds takes long to play again.
    const isSliced = runsDesign(text) && runsDesign(this.lastText);
    const create = (scenario: string): Engine => createEngine(scenario, this.#isPlain);
    if (isSliced) this.read((engine) => engine.begin_edit(text));
    else this.#engine = this.read((engine) => edited(engine, text, create)) ?? this.#engine;
    // If the engine has failed, the run starts again from what the user wrote last.
    this.lastText = text;
    this.#repeatIfLost(() => this.moved());
    this.runsProgram = runsProgram(text);
    this.#cancelSlices();
    const slice = (engine: Engine): boolean =>
      isSliced ? engine.advance_within(timeUs, SLICE_MS) : this.#seekSlice(engine, timeUs);
    if (!this.read((engine) => (isSliced ? !slice(engine) : engine.yielded()))) return;
    this.#catchingUpToUs = timeUs;
    this.#scheduleSlice(slice, performance.now());
  }

  /** A hook for the undo history. It gets the previous scenario and the user's new line, if any. */
  protected remember(_before: string, _written?: Edit): void {}

  seek(timeUs: number): void {
    const end = this.read((engine) => engine.end()) ?? Infinity;
    const target = Math.max(0, Math.min(Math.floor(timeUs), end));
    this.compute((engine) => this.#seekSlice(engine, target));
  }

  /** Whether a long seek is in progress. The clock is held meanwhile. */
  get isComputing(): boolean {
    return this.#nextSlice !== undefined;
  }

  /**
   * Moves the cursor by calling `slice` until it returns true, yielding to the page in between. A
   * short seek completes synchronously. Any other seek, edit or action cancels this one.
   */
  compute(slice: (engine: Engine) => boolean): void {
    this.#cancelSlices();
    if (!this.#runSlices(slice)) this.#scheduleSlice(slice, performance.now());
    this.moved();
  }

  /** Cancels the seek in progress, and stays at the time that it has reached. */
  stopComputing(): void {
    this.#cancelSlices();
    this.moved();
  }

  /** Calls back when the seek in progress completes, but not if it is cancelled. */
  onArrival(callback: () => void): void {
    this.#onArrival = callback;
  }

  #seekSlice(engine: Engine, timeUs: number): boolean {
    engine.seek(timeUs);
    return !engine.yielded();
  }

  /** Runs for one time slice. Returns true if the seek is complete. */
  #runSlices(slice: (engine: Engine) => boolean): boolean {
    const deadlineMs = performance.now() + SLICE_MS;
    while (this.read(slice) === false) if (performance.now() > deadlineMs) return false;
    this.#repeatIfLost(() => this.compute(slice));
    return true;
  }

  #scheduleSlice(slice: (engine: Engine) => boolean, shownMs: number): void {
    const isFirst = !this.isComputing;
    this.#nextSlice = this.#screen.setTimeout(() => {
      if (this.#runSlices(slice)) {
        const arrived = this.#onArrival;
        this.stopComputing();
        arrived?.();
        return;
      }
      const isDue = performance.now() > shownMs + PROGRESS_MS;
      this.#scheduleSlice(slice, isDue ? performance.now() : shownMs);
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
    this.#catchingUpToUs = undefined;
    this.clock.follow();
    this.clock.release("compute");
    this.#listener.computed?.();
  }

  /** Goes to an instant and shows the first of its headlines that `pick` accepts. */
  seekHeadline(timeUs: number, pick: (headline: Headline) => boolean): void {
    this.#cancelSlices();
    this.read((engine) => engine.seek(timeUs));
    this.#repeatIfLost(() => this.seekHeadline(timeUs, pick));
    this.moved(pick);
  }

  /** Plays up to an instant, and there shows the first of its headlines that `pick` accepts, inside
   * `around`. An earlier instant's headline is shown at once, and the run leads up to it again. */
  playToHeadline(
    timeUs: number,
    pick: (headline: Headline) => boolean,
    around = (show: () => void): void => show(),
  ): void {
    const { clock, narrator } = this;
    if (timeUs < this.time && !clock.isReduced) {
      this.seekHeadline(timeUs, pick);
      const before = narrator.headlines().findLast(({ time }) => time < timeUs)?.time ?? 0;
      const fromUs = Math.max(before, Math.floor(timeUs - QUIET_TAIL_S * clock.defaultPaceUs));
      this.read((engine) => engine.seek(fromUs));
      clock.follow();
      this.#listener.jumped();
    }
    clock.playTo(timeUs, () => around(() => this.seekHeadline(timeUs, pick)));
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

  /** Restarts from a scenario after the engine has failed. */
  revive(text: string): void {
    this.stopped = "";
    this.lastText = text;
    this.revision += 1;
    this.#trappedMs = -Infinity;
    try {
      this.#engine = guarded(() => this.#engine.reopened?.() ?? createEngine(text, this.#isPlain));
      this.generation = instances.generation;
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
    this.#dismissScout();
    this.stopped = texts.runClosed;
  }

  #world(): World {
    const advance = (until: number): Reached => {
      const reached = this.read((engine) => reachedOf(engine.advance(until)));
      if (reached === undefined) return this.#postponed ? Reached.Budget : Reached.End;
      return reached === Reached.Budget && this.limit !== undefined ? Reached.End : reached;
    };
    const hasViolation = (): boolean => this.read((engine) => engine.violation()) !== undefined;
    return {
      time: () => this.read((engine) => engine.time()) ?? this.clock.now,
      // A removed entry fading from the log table also needs a redraw, as does the end of the run.
      nextTime: () =>
        this.read((engine) =>
          Math.min(
            engine.next_time(),
            engine.fades(),
            this.#nextLine(engine),
            engine.end() ?? Infinity,
          ),
        ) ?? (this.#postponed ? 0 : Infinity),
      advance,
      quietUntil: () => (this.#isWatched ? this.#nextCaption() : this.#idleUntil()),
      // Under heavy traffic a single event changes nothing that can be seen.
      stepChange: () => {
        if (this.#showsFlows) return advance(this.time + this.clock.paceUs);
        const had = hasViolation();
        if (!this.read((engine) => engine.step_change()))
          return this.#postponed ? Reached.Budget : Reached.End;
        return hasViolation() && !had ? Reached.Violation : Reached.Until;
      },
    };
  }

  /** Whether the user only watches. Someone who acts or has a task needs time between the captions,
   * and a program or a recording cannot be played twice at little cost. */
  get #isWatched(): boolean {
    const isHandsOn =
      (this.revision > 0 && this.text !== this.#openedText) || this.hasOwnPace || this.hasTask;
    return !isHandsOn && !this.runsProgram && !this.recorded;
  }

  #nextCaption(): number | undefined {
    return this.read(() => {
      this.#scout ??= new Scout(new Simulator(this.lastText), this.clock.defaultPaceUs);
      return this.#scout.nextStop(this.clock.now);
    });
  }

  #dismissScout(): void {
    if (this.stopped === "") this.#scout?.free();
    this.#scout = undefined;
  }

  /** When something other than a heartbeat or a timer next happens. */
  #idleUntil(): number {
    this.#dismissScout();
    const { now, paceUs } = this.clock;
    const limit = Math.floor(now + IDLE_AHEAD_S * paceUs);
    const until = this.read((engine) => engine.quiet_until(limit)) ?? limit;
    // With no event to reach, a short stretch makes the clock play on as usual, and ask again.
    return Math.max(until < limit ? until : 0, now + IDLE_RECHECK_S * paceUs);
  }

  /** The time of the next `at` line. A caption may be due then, even though it is not an event. */
  #nextLine(engine: Engine): number {
    const { revision } = this;
    if (this.#lineTimes?.revision !== revision) {
      const times = engine.lines().flatMap(({ at }) => at ?? []);
      this.#lineTimes = { revision, times: times.toSorted((a, b) => a - b) };
    }
    const now = engine.time();
    return this.#lineTimes.times.find((time) => time > now) ?? Infinity;
  }

  /** Updates the clock, the narrator and the listener after a seek or an edit. */
  protected moved(pick?: (headline: Headline) => boolean): void {
    // Without an engine there are no captions, and the one on screen should stay.
    if (this.#postponed) return;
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
    this.#scout = undefined;
    this.stopped = error instanceof Error ? error.message : "unknown";
    this.stack = stackOf(error);
    this.clock.pause();
    this.#listener.state();
  }
}
