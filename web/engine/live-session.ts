// A session whose text a hand writes: the texts that undo and redo go through, and which lines are
// whose.

import type { Choice, Edit } from "./interface.js";
import { Session } from "./session.js";

const UNDO_DEPTH = 200;

/** The page's session. */
export class LiveSession extends Session {
  /** The line written last by a hand, marked "you"; 0 is none. */
  lastWritten = 0;
  /** The text was emptied: nothing is on stage, and undo brings the last run back. */
  empty = false;
  /** The scenarios that were put on stage only to be watched, and are not the user's work. */
  readonly watched = new Set<string>();
  #undo: string[] = [];
  #redo: string[] = [];
  readonly #written = new Set<string>();

  get canUndo(): boolean {
    return this.empty || this.#undo.length > 0;
  }

  /** The scenarios that undo goes back through, the oldest first. */
  get earlier(): readonly string[] {
    return this.#undo;
  }

  get canRedo(): boolean {
    return this.#redo.length > 0;
  }

  /** Whether a hand wrote this line in this session. */
  isWritten(line: string): boolean {
    return this.#written.has(line);
  }

  /** The line that an action would write now, and where. */
  ghost(action: string): Edit | undefined {
    if (!this.clock.playing) this.settleForLine();
    else this.clock.settle();
    return this.read((engine) => engine.ghost(action));
  }

  /** Another text, same instant; `written` is the line that a hand has changed in it. Throws
   * `Refused` and keeps the run when it does not parse. */
  edit(text: string, written?: Edit): void {
    this.#setEmpty(text.trim() === "");
    if (this.empty) return;
    const before = this.text;
    if (text === before) return;
    this.clock.settle();
    this.replaceText(text);
    // If the engine has failed, the run starts again from what the user wrote last.
    this.lastText = text;
    this.revision += 1;
    this.remember(before, written);
    this.moved();
  }

  undo(): boolean {
    if (this.empty) {
      this.#setEmpty(false);
      return true;
    }
    return this.#swap(this.#undo, this.#redo);
  }

  redo(): boolean {
    return this.#swap(this.#redo, this.#undo);
  }

  menu(node: string): Choice[] {
    return this.read((engine) => engine.menu(node)) ?? [];
  }

  protected override remember(before: string, written?: Edit): void {
    this.#undo.push(before);
    if (this.#undo.length > UNDO_DEPTH) this.#undo.shift();
    this.#redo = [];
    if (written) this.#written.add(written.text);
    this.lastWritten = written?.line ?? 0;
  }

  #setEmpty(empty: boolean): void {
    if (empty === this.empty) return;
    this.clock.pause();
    this.empty = empty;
    this.moved();
  }

  #swap(from: string[], to: string[]): boolean {
    const text = from.pop();
    if (text === undefined) return false;
    const before = this.text;
    this.clock.settle();
    this.replaceText(text);
    to.push(before);
    this.revision += 1;
    this.lastWritten = 0;
    this.moved();
    return true;
  }
}
