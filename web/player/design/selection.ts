// The design editor in the picture: pressing a part or an arrow selects it, and dragging from one
// part to another connects them.

import type { Point } from "../../shared/geometry.js";
import type { Hit } from "../stage/live-stage.js";
import { SVG } from "../stage/stage.js";
import { PROJECTOR } from "../stage/surface.js";
import type { DesignModel } from "./model.js";

/** A shorter drag counts as a press. */
const SHORTEST_DRAG_PX = 12;

export class Selection {
  readonly #model: DesignModel;
  /** The core redraws the picture's elements, so a style rule marks the selected one. */
  readonly #sheet = new CSSStyleSheet();
  #marked = "";
  /** Follows the pointer during a drag. */
  readonly #line = document.createElementNS(SVG, "path");

  constructor(model: DesignModel) {
    const { root } = model.deps.shell;
    this.#model = model;
    this.#line.classList.add("design-wire");
    root.adoptedStyleSheets = [...root.adoptedStyleSheets, this.#sheet];
  }

  /** Outlines the selected part, and scrolls to it if the picture is larger than its room. */
  mark(): void {
    const { shell, panel } = this.#model.deps;
    const card = `.ring [data-part="${CSS.escape(this.#model.selected?.name ?? "")}"] .hb-card`;
    const marked = `${card} ${panel.isOpen}`;
    if (marked === this.#marked) return;
    this.#marked = marked;
    this.#sheet.replaceSync(`${card} { stroke-width: 3px }`);
    const reveal = (): void =>
      shell.root
        .querySelector(`.scrolls ${card}`)
        ?.scrollIntoView({ block: "nearest", inline: "nearest" });
    // The picture is laid out for its new room at the end of the next frame.
    requestAnimationFrame(() => requestAnimationFrame(reveal));
  }

  /** Shows a drag that began on `hit`. The points are in the picture's coordinates. */
  drag(hit: Hit, from: Point, to: Point): void {
    if (hit.kind !== "node" || !this.#isPart(hit.name)) return;
    this.#line.setAttribute("d", `M${from.x} ${from.y}L${to.x} ${to.y}`);
    if (Math.hypot(to.x - from.x, to.y - from.y) >= SHORTEST_DRAG_PX)
      this.#model.deps.shell.root.querySelector(".ring")?.append(this.#line);
  }

  endDrag(): void {
    this.#line.remove();
  }

  /** Handles a press that began on `hit` and ended at a point of the page. Returns false if the stage
   * should open its menu instead, as it does for a single instance. */
  release(hit: Hit, at: Point): boolean {
    const model = this.#model;
    if (hit.kind === "link") return this.show(hit.a, hit.b);
    if (hit.kind !== "node") {
      const deselects = hit.kind === "empty" && model.selected !== undefined;
      if (deselects) model.select(undefined);
      return deselects;
    }
    const under = model.deps.shell.root.elementFromPoint(at.x, at.y);
    const to = under?.closest<SVGElement>("[data-part]")?.dataset["part"] ?? hit.name;
    if (!this.show(hit.name)) return false;
    if (to !== hit.name) model.apply({ connect: { from: hit.name, to } });
    return true;
  }

  /** Enter selects the part that has the focus, and Escape selects the whole design. */
  key({ key }: KeyboardEvent): boolean {
    const model = this.#model;
    if (key === "Escape" && model.selected) {
      model.select(undefined);
      return true;
    }
    const focus = model.deps.shell.root.activeElement;
    if (key !== "Enter" || !(focus instanceof SVGElement)) return false;
    const box =
      focus.closest<SVGElement>("[data-part]") ?? focus.querySelector<SVGElement>("[data-part]");
    return this.show(box?.dataset["part"] ?? "");
  }

  #isPart(name: string): boolean {
    const { outline, deps } = this.#model;
    // Projector mode has no side panel.
    return (
      !deps.shell.element.hasAttribute(PROJECTOR) &&
      (outline?.parts.some((part) => part.name === name) ?? false)
    );
  }

  /** Opens a part's pane, at its calls to another if one is given. */
  show(name: string, callee?: string): boolean {
    const model = this.#model;
    if (!this.#isPart(name)) return false;
    model.select(name);
    model.deps.panel.open("design");
    model.focus(
      callee === undefined ? ".design-body" : `[data-callee="${CSS.escape(callee)}"] > *`,
    );
    return true;
  }
}
