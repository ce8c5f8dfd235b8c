// What the minimal and the full player have in common: the session and its clock, commands in the
// order they were given, and the events that a page listens to. It draws nothing.

import * as texts from "#texts";
import { Announcer } from "./announce.js";
import type { Clock, Screen } from "../../engine/clock.js";
import type { Tell } from "../../engine/events.js";
import { clockText } from "../../shared/format.js";
import { isEngineLoaded, loadEngine, Refused } from "../../engine/engine.js";
import type { Beats, CheckView, Engine } from "../../engine/interface.js";
import { Trapped } from "../../engine/guard.js";
import { instances } from "../../engine/instances.js";
import { LiveSession } from "../../engine/live-session.js";
import type { Opening } from "../../engine/opening.js";
import { seekInSlices } from "../../engine/sliced-seek.js";
import type { SessionListener } from "../../engine/session.js";

/** How long a looping run rests at its end and at a violation. */
const LOOP_PAUSE_MS = 2000;

/** What a player draws, as its controller sees it. */
export interface PlayerView extends Pick<SessionListener, "frame" | "jumped" | "state"> {
  /** Whether a long seek is done in slices; otherwise `seek` returns when it is done. */
  readonly seeksInSlices: boolean;
  readonly surroundings: { readonly reducedMotion: boolean; readonly visible: boolean };
  /** Whether a run opens in the plain presentation of lessons and blocks. */
  isPlain?(scenario: string): boolean;
  /** Sends an event. */
  readonly tell: Tell;
  /** A new run is about to be shown. */
  opened(session: LiveSession, opening: Opening): void;
  /** There is no run: the scenario is `Refused`, or the engine failed on it. */
  failed(error: unknown): void;
  /** A command has started or moved the run. */
  engaged?(): void;
  /** Does an action in place of `Session.act`. May throw `Refused`. */
  act?(session: LiveSession, action: string): void;
}

/** The state of a run that events report on. */
export interface Progress {
  readonly beats: Beats;
  readonly checks: readonly CheckView[];
  readonly ended: boolean;
}

/** Where `play` starts again at the end of a run, and whether it does so by itself. */
export interface Replay {
  readonly fromUs: number;
  readonly loop: boolean;
}

interface Command {
  readonly run: (session: LiveSession) => void;
  /** It acts at the current instant, so it waits until a seek has arrived. */
  readonly waitsForSeek: boolean;
}

/** Controls one player. */
export class Controller {
  session: LiveSession | undefined;
  /** Without this a run stays at its end. */
  replay: Replay | undefined;
  readonly announcer = new Announcer();

  readonly #view: PlayerView;
  readonly #screen: Screen;
  #text: string | undefined;
  #opening: Opening = {};
  #recording: Engine | undefined;
  #isEnabled = false;
  #hasFailed = false;
  #speed = 1;
  #isReady = false;
  #commands: Command[] = [];
  /** The seek that is under way. */
  #seeking: object | undefined;
  /** The download of the engine that the scenario waits for. */
  #awaited: object | undefined;
  #loopTimer: number | undefined;
  #reported: Progress | undefined;
  #reportedFailure = "";
  #announcedKey: string | undefined;

  constructor(view: PlayerView, screen: Screen) {
    this.#view = view;
    this.#screen = screen;
  }

  get clock(): Clock | undefined {
    return this.session?.clock;
  }

  /** The scenario, also while it waits for the engine and after it has failed. */
  get scenario(): string {
    return this.session?.text ?? this.#text ?? "";
  }

  get opening(): Opening {
    return this.#opening;
  }

  /** The instant shown, in virtual µs. */
  get time(): number {
    return Math.floor(this.clock?.now ?? this.#opening.timeUs ?? 0);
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

  // ---- Opening and closing ------------------------------------------------------------------

  /** Opens a scenario, or a recording of it, as soon as the controller is enabled. Commands that
   * still wait for another scenario are dropped. */
  open(text: string, opening: Opening = {}, recording?: Engine): void {
    if (this.#text !== undefined && (this.session || text !== this.#text)) this.#commands = [];
    this.#closeSession();
    this.#text = text;
    this.#opening = opening;
    this.#recording = recording;
    this.#hasFailed = false;
    if (this.#isEnabled) this.#start(text);
  }

  /** The engine is loaded and the view can draw. */
  enable(): void {
    if (this.#isEnabled) return;
    this.#isEnabled = true;
    if (this.#text !== undefined) this.#start(this.#text);
  }

  /** Frees the run's memory. */
  close(): void {
    this.#commands = [];
    this.#closeSession();
  }

  #closeSession(): void {
    this.#cancelLoop();
    this.#seeking = undefined;
    this.#awaited = undefined;
    this.#isReady = false;
    this.#reported = undefined;
    this.#announcedKey = undefined;
    const { session } = this;
    this.#text = session?.text ?? this.#text;
    this.session = undefined;
    session?.dispose();
  }

  #start(text: string): void {
    if (this.#recording || isEngineLoaded(text)) this.#startSession(text);
    else void this.#startOnceLoaded(text);
  }

  async #startOnceLoaded(text: string): Promise<void> {
    const request = {};
    this.#awaited = request;
    const hasEngine = await loadEngine(text).then(Boolean, () => false);
    if (this.#awaited !== request) return;
    if (hasEngine) this.#startSession(text);
    else this.#failToStart(new Error(texts.protocolNotFetched));
  }

  #failToStart(error: unknown): void {
    this.#hasFailed = true;
    this.#commands = [];
    this.#view.failed(error);
    this.#tellError(error);
  }

  async #startAfterTrap(text: string): Promise<void> {
    const request = {};
    this.#awaited = request;
    await instances.replacing;
    if (this.#awaited === request) this.#startSession(text, true);
  }

  #startSession(text: string, hasTrapped = false): void {
    let session: LiveSession;
    try {
      session = new LiveSession(text, this.#screen, this.#listener, this.#recording);
    } catch (error: unknown) {
      if (error instanceof Trapped && !hasTrapped) void this.#startAfterTrap(text);
      else this.#failToStart(error);
      return;
    }
    const { timeUs = 0, paceUs = 0, playing = false } = this.#opening;
    const { reducedMotion, visible } = this.#view.surroundings;
    const { clock } = session;
    session.isPlain = this.#view.isPlain?.(text) ?? false;
    clock.setReduced(reducedMotion);
    clock.setVisible(visible);
    clock.paceUs = paceUs > 0 ? paceUs : clock.defaultPaceUs * this.#speed;
    // The view learns of the session only when it is at its instant, or on its way there.
    if (timeUs > 0) this.#seek(session, timeUs);
    this.session = session;
    this.#view.opened(session, this.#opening);
    if (playing && !reducedMotion) {
      this.#view.engaged?.();
      clock.play();
    }
    this.#proceed();
  }

  // ---- Commands -----------------------------------------------------------------------------

  play(): void {
    this.whenOpen(() => this.playNow());
  }

  pause(): void {
    this.#cancelLoop();
    this.whenOpen(({ clock }) => clock.pause());
  }

  seek(timeUs: number): void {
    this.whenOpen(() => this.seekNow(timeUs));
  }

  step(): void {
    this.#atInstant((session) => session.step());
  }

  stepBack(): void {
    this.#atInstant((session) => session.stepBack());
  }

  /** Sets a factor on the default pace, for this run and later ones. */
  setSpeed(factor: number): void {
    const { clock } = this;
    if (clock && factor !== this.#speed) clock.paceUs = clock.defaultPaceUs * factor;
    this.#speed = factor;
  }

  /** Does an action now, by writing a line. One that cannot be done is an `error` event. */
  apply(action: string): void {
    this.#atInstant((session) => {
      try {
        if (this.#view.act) this.#view.act(session, action);
        else session.act(action);
      } catch (error: unknown) {
        if (!(error instanceof Refused)) throw error;
        this.#tellError(error);
      }
    });
  }

  /** Runs a command as soon as there is a run, after the commands that already wait. */
  whenOpen(run: Command["run"]): void {
    this.#enqueue({ run, waitsForSeek: false });
  }

  /** Plays without waiting for a script's commands; for the user's own buttons. */
  playNow(): void {
    const { session, replay } = this;
    if (session === undefined || session.empty) return;
    this.#view.engaged?.();
    // A run that was opened at its end starts again from zero.
    if (replay && this.ended) this.#seek(session, replay.fromUs < this.time ? replay.fromUs : 0);
    session.clock.play();
  }

  /** Seeks without waiting for a script's commands; for the user's own slider. */
  seekNow(timeUs: number): void {
    if (this.session === undefined) return;
    this.#view.engaged?.();
    this.#seek(this.session, timeUs);
  }

  #atInstant(command: Command["run"]): void {
    const run = (session: LiveSession): void => {
      this.#view.engaged?.();
      command(session);
    };
    this.#enqueue({ run, waitsForSeek: true });
  }

  #enqueue(command: Command): void {
    if (this.#hasFailed) return;
    // Otherwise the first command is waiting, or the queue is being worked through.
    if (this.#commands.push(command) === 1) this.#runCommands();
  }

  get #isSeeking(): boolean {
    return this.#seeking !== undefined || (this.session?.isComputing ?? false);
  }

  #runCommands(): void {
    for (let [next] = this.#commands; next && this.session; [next] = this.#commands) {
      if (next.waitsForSeek && this.#isSeeking) return;
      this.#commands.shift();
      next.run(this.session);
    }
  }

  #seek(session: LiveSession, timeUs: number): void {
    if (!this.#view.seeksInSlices) {
      session.seek(timeUs);
      return;
    }
    const seeking = {};
    this.#seeking = seeking;
    const isWanted = (): boolean => this.#seeking === seeking;
    seekInSlices(session, timeUs, isWanted, () => {
      if (!isWanted()) return;
      this.#seeking = undefined;
      // Not in the middle of the command that asked for the seek.
      queueMicrotask(() => this.#proceed());
    });
  }

  /** Sends `ready` the first time that the run reaches the requested instant, and runs waiting
   * commands. */
  #proceed(): void {
    if (this.session?.stopped === "" && !this.#isSeeking && !this.#isReady) {
      this.#isReady = true;
      this.#view.tell("ready", { time: this.time, digest: this.digest });
    }
    this.#reportFailure();
    this.#runCommands();
  }

  #loop(): void {
    const { time } = this;
    this.#cancelLoop();
    this.#loopTimer = this.#screen.setTimeout(() => {
      if (this.replay?.loop && time === this.time && !this.playing) this.play();
    }, LOOP_PAUSE_MS);
  }

  #cancelLoop(): void {
    if (this.#loopTimer !== undefined) this.#screen.clearTimeout(this.#loopTimer);
    this.#loopTimer = undefined;
  }

  // ---- Events -------------------------------------------------------------------------------

  /** Reports what has changed since the view last read the run. */
  report(now: Progress): void {
    const before = this.#reported;
    this.#reported = now;
    const { spoken } = now.beats;
    if (before) {
      for (const { time, line, text } of spoken.slice(before.beats.spoken.length)) {
        this.announcer.announce(text, `${time} ${text}`);
        // Programs that listen expect the scenario's own captions, and not the narration.
        if (line > 0) this.#view.tell("event", { time, text });
      }
      for (const check of now.checks) {
        const { plain, status } = check;
        if (before.checks.every((old) => old.plain !== plain || news(old) !== news(check)))
          this.#view.tell("verdict", { time: this.time, check: plain, status });
      }
    }
    this.#announceHeadline();
    // Last, because listeners may stop listening at the end.
    if (now.ended && !before?.ended)
      this.#view.tell("end", { time: this.time, digest: this.digest });
  }

  /** A screen reader hears each headline, also one at which a run opens or to which it steps. */
  #announceHeadline(): void {
    const shown = this.session?.narrator.shown;
    if (shown?.key === this.#announcedKey) return;
    this.#announcedKey = shown?.key;
    if (shown === undefined) return;
    const text = shown.beat?.text ?? texts.violatedStatement(shown.statement ?? "");
    this.announcer.announce(text, `${shown.time} ${text}`);
    // A plain figure marks a violation that its caption speaks for, but only for the eye.
    const violation = this.session?.isPlain ? this.session.read((it) => it.violation()) : undefined;
    if (shown.beat && violation?.time === shown.time)
      this.announcer.announce(texts.violatedStatement(violation.statement));
  }

  /** Reports nodes whose role or status has changed. */
  reportNodes(labels: readonly string[]): void {
    this.announcer.nodes(labels, this.playing);
    if (this.playing)
      for (const text of labels) this.#view.tell("event", { time: this.time, text });
  }

  #reportFailure(): void {
    const stopped = this.session?.stopped ?? "";
    if (stopped === this.#reportedFailure) return;
    this.#reportedFailure = stopped;
    if (stopped !== "") this.#tellError(new Error(stopped));
  }

  #tellError(error: unknown): void {
    if (error instanceof Refused) {
      this.#view.tell("error", { message: error.message, diagnostics: error.diagnostics });
      return;
    }
    const reason = error instanceof Error ? error.message : String(error);
    this.#view.tell("error", { message: texts.engineStoppedScenarioSafe(reason), diagnostics: [] });
  }

  readonly #listener: SessionListener = {
    frame: (happened) => this.#view.frame(happened),
    jumped: () => this.#view.jumped(),
    state: () => {
      this.#view.state();
      this.#reportFailure();
    },
    computed: () => queueMicrotask(() => this.#proceed()),
    violated: () => {
      this.#view.state();
      this.#loop();
    },
    ended: () => {
      this.#view.state();
      const limit = this.session?.limit;
      if (limit !== undefined) {
        this.announcer.announce(texts.runStoppedAt(limit));
        return;
      }
      this.announcer.announce(texts.runEndsAt(clockText(this.time)));
      this.#loop();
    },
  };
}

/** What the `verdict` event reports changes of. A check of convergence is pending after every write,
 * and most checks begin with nothing to judge. Listeners do not expect an event for that. */
function news({ formal, status, is_pending }: CheckView): CheckView["status"] | "quiet" {
  const isQuiet = is_pending === true || status === "holds" || status === "not judged";
  return formal !== "" && isQuiet ? "quiet" : status;
}
