// What the tag asks of the player inside it. There are two: the minimal one, and the full one of the
// page. Commands and events go through the `Controller` that each of them has.

import type { Controller } from "../player/controller.js";
import type { Tell } from "../engine/events.js";
import type { Opening } from "../engine/opening.js";
import type { Settings } from "./settings.js";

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
}

/** A player. */
export interface Player {
  readonly controller: Controller;
  /** Plays another text. */
  open(text: string, opening: Opening): void;
  /** The attributes have changed. */
  set(settings: Settings): void;
  /** Moves the keyboard focus to the play button. */
  focus(): void;
  /** Leaves the page and gives all memory back. */
  close(): void;
}
