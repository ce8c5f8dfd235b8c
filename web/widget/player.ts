// What the tag asks of the player inside it, and what it hears from it. There are two: a small one
// that plays, and the whole one of the page, with everything that can be done to a run.

import type { CheckView, Diagnostic } from "../player/interface.js";
import type { Settings } from "./settings.js";

/** The run is there; sent again whenever it is opened anew. */
export interface ReadyDetail {
  /** Virtual µs. */
  readonly time: number;
  /** 16 hex digits over all that has happened so far. */
  readonly digest: string;
}

/** Something that the run tells: a caption is spoken, or a node becomes something else. */
export interface EventDetail {
  /** Virtual µs. */
  readonly time: number;
  /** "n3 leads term 2." */
  readonly text: string;
}

/** A check stands otherwise than before. */
export interface VerdictDetail {
  /** Virtual µs. */
  readonly time: number;
  /** Its plain name: "One leader per term". */
  readonly check: string;
  readonly state: CheckView["state"];
}

/** The run has come to its end. */
export interface EndDetail extends ReadyDetail {}

/** Nothing can be played, or what was asked cannot be done. */
export interface ErrorDetail {
  readonly message: string;
  /** What is wrong with the text, and where. */
  readonly diagnostics: readonly Diagnostic[];
}

/** The events of a tag by their names. */
export interface Told {
  ready: ReadyDetail;
  event: EventDetail;
  verdict: VerdictDetail;
  end: EndDetail;
  error: ErrorDetail;
}

/** Sends an event of the tag. */
export type Tell = <K extends keyof Told>(name: K, detail: Told[K]) => void;

/** The tag, as its player sees it. */
export interface Tag {
  readonly element: HTMLElement;
  /** Takes the styles. */
  readonly root: ShadowRoot;
  /** Where the player lives: all of it is the player's. */
  readonly box: HTMLElement;
  /** Holds what is shown until the run plays; the player puts it where the run will be. */
  readonly fallback: HTMLSlotElement;
  /** Whether that is a picture, which stays until it plays. */
  readonly hasPoster: boolean;
  readonly tell: Tell;
  /** Says what could not be fetched; the reader may have the player made anew. */
  miss(message: string): void;
  /** Nothing can be played: the player goes. */
  refuse(error: unknown): void;
}

/** How a run is opened. */
export interface Opened {
  readonly timeUs: number;
  readonly playing: boolean;
}

/** A player. */
export interface Player {
  readonly scenario: string;
  /** Virtual µs. */
  readonly time: number;
  readonly digest: string;
  readonly verdicts: readonly CheckView[];
  readonly ended: boolean;
  readonly playing: boolean;
  /** Plays another text. */
  open(text: string, opened: Opened): void;
  /** The attributes have changed. */
  set(settings: Settings): void;
  play(): void;
  pause(): void;
  seek(timeUs: number): void;
  step(): void;
  stepBack(): void;
  apply(action: string): void;
  /** Leaves the page and gives all memory back. */
  close(): void;
}
