// The playback clock, which maps real time to virtual time. It handles the pace, quiet stretches,
// holds, reading time for captions and reduced motion. It requests animation frames only while
// something can move, and never affects what happens in the run.

/** Why `World.advance` returned. The numbers match the engine's return codes. */
export const enum Reached {
  Until = 0,
  Violation = 1,
  End = 2,
  Budget = 3,
}

/** The part of a run that the clock needs. */
export interface World {
  /** The cursor, in virtual µs. */
  time(): number;
  /** The time of the next event, or Infinity if there is none. */
  nextTime(): number;
  /** Plays every event up to and including `until`. */
  advance(until: number): Reached;
  /** The end of the current quiet stretch, in which only heartbeats and timers occur. */
  quietUntil(limit: number): number;
  /** Advances to the next visible change. Returns false at the end of the run. */
  stepChange(): boolean;
}

/** The part of the narrator that the clock needs in order to wait for captions. */
export interface Reader {
  /** How much longer the current caption must stay on screen, in ms. */
  readonly unreadMs: number;
  /** Whether another caption is ready, in which case the run must wait. */
  readonly isBehind: boolean;
  /** Whether any captions are due but have not been shown yet. */
  readonly hasQueue: boolean;
  /** Credits the current caption with this much time on screen. */
  read(ms: number): void;
  /** Shows the next caption. */
  turn(): void;
  /** Advances the world, but not past a caption that has to wait. */
  play(until: number): Reached;
  /** Queues the captions that became due while the world was advanced without `play`. */
  catchUp(withViolation: boolean): void;
}

/** Animation frames and timeouts, behind an interface so that tests can fake them. */
export interface Screen {
  requestFrame(callback: (nowMs: number) => void): number;
  cancelFrame(id: number): void;
  setTimeout(callback: () => void, ms: number): number;
  clearTimeout(id: number): void;
}

/** The clock's callbacks to its owner. */
export interface Listener {
  /** Called after each frame. `happened` is true if the world took at least one step. */
  onFrame(happened: boolean): void;
  /** Called when `playing`, `held`, `waiting` or `quiet` changes. */
  onState(): void;
  /** Called when playback stops at a violation or at the end of the run. */
  onStop(reached: Reached): void;
}

const LONGEST_FRAME_MS = 100;
const REDUCED_STEP_MS = 1200;
const WAIT_SLICE_MS = 200;
/** Up to this multiple of the default pace captions get their full time; beyond it they speed up. */
const FULL_READING_UP_TO = 4;
const QUIET_MIN_S = 4;
const QUIET_LOOKAHEAD_S = 60;
const QUIET_STOP_BEFORE_S = 0.5;
const QUIET_MAX_SPEED_UP = 20;
const QUIET_RECHECK_MS = 500;

/** The player's clock. */
export class Clock {
  /** The displayed time, in virtual µs. Between events it runs ahead of the world's cursor. */
  now = 0;
  /** Virtual µs per second of real time. */
  paceUs = 50_000;
  /** Whether playback speeds up during quiet stretches. */
  skipsQuiet = true;
  /** The pace that suits the run, in the unit of `paceUs`. */
  defaultPaceUs = 50_000;
  /** Whether the run waits until each caption has been up long enough to read. */
  waitsForCaptions = true;

  readonly #world: World;
  readonly #screen: Screen;
  readonly #listener: Listener;
  readonly #reader: Reader | undefined;
  readonly #holds = new Set<string>();
  #playing = false;
  #visible = true;
  #reduced = false;
  #frame: number | undefined;
  #timeout: number | undefined;
  #lastMs: number | undefined;
  /** A stop that takes effect once the captions before it have been shown. */
  #pendingStop: Reached | undefined;
  #quietEnd = 0;
  #quietSinceMs = 0;
  #quietCheckedMs = -QUIET_RECHECK_MS;

  constructor(world: World, screen: Screen, listener: Listener, reader?: Reader) {
    this.#reader = reader;
    this.#world = world;
    this.#screen = screen;
    this.#listener = listener;
    this.now = world.time();
  }

  /** Whether playback is on. It may still be held or off screen. */
  get playing(): boolean {
    return this.#playing;
  }

  /** Whether playback is on but suspended by `hold`. */
  get held(): boolean {
    return this.#playing && this.#holds.size > 0;
  }

  /** Whether time is advancing: playback is on, not held and not waiting for a caption. */
  get moves(): boolean {
    return this.#playing && this.#holds.size === 0 && !this.waiting;
  }

  /** Whether playback is waiting for a caption to be read. */
  get waiting(): boolean {
    return this.#playing && (this.#reader?.isBehind ?? false);
  }

  /** Whether playback is fast-forwarding through a quiet stretch. */
  get quiet(): boolean {
    return this.#playing && this.now < this.#quietEnd;
  }

  play(): void {
    if (this.#playing) return;
    this.#playing = true;
    this.#schedule();
    this.#listener.onState();
  }

  pause(): void {
    if (!this.#playing) return;
    this.#playing = false;
    this.#cancelCallbacks();
    this.settle();
    this.#listener.onState();
  }

  /** Suspends playback just before a whole millisecond, until every reason has been released. */
  hold(reason: string): void {
    const ran = this.#playing && this.#holds.size === 0;
    this.#holds.add(reason);
    if (!ran) return;
    this.#cancelCallbacks();
    this.settleBeforeMillisecond();
    this.#listener.onState();
  }

  release(reason: string): void {
    if (!this.#holds.delete(reason) || this.#holds.size > 0) return;
    this.#schedule();
    this.#listener.onState();
  }

  /** Suspends the clock while the player is off screen or its tab is hidden. */
  setVisible(visible: boolean): void {
    this.#visible = visible;
    if (visible) this.#schedule();
    else this.#cancelCallbacks();
  }

  /** With reduced motion, playback shows one visible change every 1.2 s. */
  setReduced(reduced: boolean): void {
    if (this.#reduced === reduced) return;
    this.#cancelCallbacks();
    this.#reduced = reduced;
    this.#schedule();
  }

  /** Advances to a time immediately. */
  advanceTo(timeUs: number): void {
    this.follow();
    this.#advance(timeUs);
  }

  /** Sets the displayed time to the world's cursor. Call it after a seek, a step or an edit. */
  follow(): void {
    this.now = this.#world.time();
    this.#pendingStop = undefined;
    this.#quietEnd = 0;
    this.#quietCheckedMs = -QUIET_RECHECK_MS;
  }

  /** Advances the world's cursor to the displayed time. */
  settle(): void {
    if (this.now > this.#world.time()) this.#advance(Math.floor(this.now));
  }

  /** Advances to the last µs of this millisecond, so that an action gets a time in whole ms. */
  settleBeforeMillisecond(): void {
    const target = Math.ceil((Math.floor(this.now) + 1) / 1000) * 1000 - 1;
    if (target > this.#world.time()) this.#advance(target);
  }

  #schedule(): void {
    const runs = this.#playing && this.#visible && this.#holds.size === 0;
    if (!runs || this.#frame !== undefined || this.#timeout !== undefined) return;
    if (this.waiting || (this.#reduced && this.#unreadMs > REDUCED_STEP_MS)) {
      this.#lastMs = undefined;
      const ms = Math.min(WAIT_SLICE_MS, this.#unreadMs);
      this.#timeout = this.#screen.setTimeout(() => this.#onWaitElapsed(), ms);
    } else if (this.#reduced) {
      this.#timeout = this.#screen.setTimeout(() => this.#step(), REDUCED_STEP_MS);
    } else {
      this.#frame = this.#screen.requestFrame((nowMs) => this.#tick(nowMs));
    }
  }

  #cancelCallbacks(): void {
    if (this.#frame !== undefined) this.#screen.cancelFrame(this.#frame);
    if (this.#timeout !== undefined) this.#screen.clearTimeout(this.#timeout);
    this.#frame = undefined;
    this.#timeout = undefined;
    this.#lastMs = undefined;
  }

  /** How much faster than usual captions are read. */
  get #readingSpeed(): number {
    return Math.max(1, this.paceUs / (FULL_READING_UP_TO * this.defaultPaceUs));
  }

  /** The real time that the current caption still needs, in ms. */
  get #unreadMs(): number {
    return this.waitsForCaptions ? (this.#reader?.unreadMs ?? 0) / this.#readingSpeed : 0;
  }

  #read(screenMs: number): void {
    this.#reader?.read(this.waitsForCaptions ? screenMs * this.#readingSpeed : Infinity);
  }

  /** Handles the end of one waiting interval. No frames are requested while the run waits. */
  #onWaitElapsed(): void {
    this.#timeout = undefined;
    this.#read(WAIT_SLICE_MS);
    if (this.waiting && this.#unreadMs === 0) {
      this.#reader?.turn();
      if (this.#pendingStop !== undefined && !this.waiting) {
        this.#stop(this.#pendingStop);
        return;
      }
      this.#listener.onState();
    }
    this.#schedule();
  }

  #step(): void {
    this.#timeout = undefined;
    this.#read(REDUCED_STEP_MS);
    const advanced = this.#world.stepChange();
    this.follow();
    this.#reader?.catchUp(true);
    this.#listener.onFrame(true);
    if (advanced || !this.#stopAfterCaptions(Reached.End)) this.#schedule();
  }

  #tick(nowMs: number): void {
    this.#frame = undefined;
    const passedMs = Math.min(LONGEST_FRAME_MS, Math.max(0, nowMs - (this.#lastMs ?? nowMs)));
    this.#lastMs = nowMs;
    this.#pendingStop = undefined;
    this.#read(passedMs);
    const wasQuiet = this.quiet;
    const target = this.now + (passedMs / 1000) * this.paceUs * this.#speedUp(nowMs);
    if (this.#world.nextTime() <= target) {
      const until = Math.floor(target);
      const stopped = this.#afterAdvance(
        until,
        this.#reader?.play(until) ?? this.#world.advance(until),
      );
      if (stopped) return;
      this.#listener.onFrame(true);
    } else {
      this.now = target;
      this.#listener.onFrame(false);
    }
    if (this.quiet !== wasQuiet || this.waiting) this.#listener.onState();
    this.#schedule();
  }

  #advance(until: number): void {
    const reached = this.#world.advance(until);
    this.#reader?.catchUp(reached === Reached.Violation);
    this.#afterAdvance(until, reached);
  }

  /** Updates the displayed time after the world has advanced. Returns true if the clock stopped. */
  #afterAdvance(until: number, reached: Reached): boolean {
    this.now = reached === Reached.Until ? until : this.#world.time();
    const stops = reached === Reached.Violation || reached === Reached.End;
    return stops && this.#stopAfterCaptions(reached);
  }

  /** Stops now and returns true, unless captions are still to be shown. */
  #stopAfterCaptions(reached: Reached): boolean {
    const isLate = this.#playing && (this.#reader?.hasQueue ?? false);
    if (isLate) this.#pendingStop = reached;
    else this.#stop(reached);
    return !isLate;
  }

  #stop(reached: Reached): void {
    this.#pendingStop = undefined;
    // The user can read the caption while the run is stopped, so do not wait for it on resuming.
    this.#read(Infinity);
    this.#playing = false;
    this.#cancelCallbacks();
    this.#listener.onStop(reached);
    this.#listener.onState();
  }

  /** The current speed-up over `paceUs`. It ramps up and down within a quiet stretch. */
  #speedUp(nowMs: number): number {
    if (!this.skipsQuiet) return 1;
    if (this.now >= this.#quietEnd && nowMs - this.#quietCheckedMs >= QUIET_RECHECK_MS) {
      this.#quietCheckedMs = nowMs;
      const limit = Math.floor(this.now + QUIET_LOOKAHEAD_S * this.paceUs);
      const until = this.#world.quietUntil(limit);
      // Do not fast-forward if there is no upcoming event to reach.
      const isWorthSkipping = until < limit && until - this.now > QUIET_MIN_S * this.paceUs;
      this.#quietEnd = isWorthSkipping ? until - QUIET_STOP_BEFORE_S * this.paceUs : 0;
      this.#quietSinceMs = nowMs;
    }
    if (this.now >= this.#quietEnd) return 1;
    const elapsedS = (nowMs - this.#quietSinceMs) / 1000;
    const leftS = (this.#quietEnd - this.now) / this.paceUs;
    return Math.min(QUIET_MAX_SPEED_UP, 1 + 20 * elapsedS, 1 + 4 * leftS);
  }
}
