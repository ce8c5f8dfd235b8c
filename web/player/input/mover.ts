// Moving nodes on the picture, by pointer and by keyboard. It is seen and it is in the link; the
// run knows nothing of it. Escape takes it back.

import * as texts from "#texts";
import type { Point } from "../../shared/geometry.js";
import type { Shell } from "../shell.js";
import type { Drawings } from "../stage/drawings.js";

export interface MoverDeps {
  readonly shell: Shell;
  readonly drawings: Drawings;
}

const STEP = 8;
const LONG_STEP = 40;
const ARROWS: Readonly<Record<string, readonly [number, number]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};

/** A node on the move. */
interface Moving {
  readonly name: string;
  /** Where it had been put before, thousandths; nothing: it stood at its own place. */
  readonly before: Point | undefined;
  /** From where it was taken hold of to its middle. */
  readonly grip: Point;
  readonly byKeys: boolean;
}

/** The nodes of one player. */
export class Mover {
  readonly #deps: MoverDeps;
  #moving: Moving | undefined;

  constructor(deps: MoverDeps) {
    this.#deps = deps;
  }

  /** What the help line says meanwhile; empty when no node is on the move. */
  get help(): string {
    if (this.#moving === undefined) return "";
    const { name, byKeys } = this.#moving;
    return byKeys ? texts.nodeMovesByKeys(name) : texts.nodeMoves(name);
  }

  /** Whether arrow keys move a node now. */
  get byKeys(): boolean {
    return this.#moving?.byKeys ?? false;
  }

  /** Takes hold of a node, with a pointer at a point of the ring or with the arrow keys. */
  begin(name: string, at?: Point): void {
    const node = this.#deps.drawings.stage?.picture?.nodes.find((known) => known.name === name);
    if (node === undefined) return;
    const grip = at === undefined ? { x: 0, y: 0 } : { x: node.x - at.x, y: node.y - at.y };
    const before = this.#deps.drawings.places.get(name);
    this.#moving = { name, before, grip, byKeys: at === undefined };
    if (at === undefined) {
      this.#deps.drawings.stage?.focusNode(name);
      window.addEventListener("pointerdown", this.#onPress, { capture: true, once: true });
    }
    this.#deps.shell.requestUpdate();
  }

  /** Whoever presses something, anywhere, has left the node where it is. */
  readonly #onPress = (): void => {
    if (this.byKeys) this.end();
  };

  /** The node follows to a point of the ring. */
  to(point: Point): void {
    if (this.#moving === undefined) return;
    const { name, grip } = this.#moving;
    this.#deps.drawings.placeNode(name, { x: point.x + grip.x, y: point.y + grip.y });
  }

  /** The node stays where it is. */
  end(): void {
    this.#moving = undefined;
    this.#deps.shell.requestUpdate();
  }

  /** Takes it back; true when a node was on the move. */
  cancel(): boolean {
    const moving = this.#moving;
    if (moving === undefined) return false;
    const places = new Map(this.#deps.drawings.places);
    if (moving.before === undefined) places.delete(moving.name);
    else places.set(moving.name, moving.before);
    this.#deps.drawings.placeNodes(places);
    this.end();
    return true;
  }

  /** A key while the arrows move a node; true when it meant something. */
  key(event: KeyboardEvent): boolean {
    if (!this.byKeys || this.#moving === undefined) return false;
    const { name } = this.#moving;
    const arrow = ARROWS[event.key];
    if (arrow !== undefined) {
      const node = this.#deps.drawings.stage?.picture?.nodes.find((known) => known.name === name);
      const step = event.shiftKey ? LONG_STEP : STEP;
      if (node) this.to({ x: node.x + arrow[0] * step, y: node.y + arrow[1] * step });
      return true;
    }
    if (event.key === "Escape") return this.cancel();
    if (event.key === "Shift") return false;
    // What else is pressed begins something else.
    this.end();
    return event.key === "Enter" || event.key === " ";
  }
}
