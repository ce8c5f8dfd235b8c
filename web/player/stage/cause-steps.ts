// Makes each step of "How it happened" lead to its instant, in the page and in the widget.

import type { Session } from "../../engine/session.js";

/** Listens for presses on the steps among the drawings in `box`. */
export function followSteps(box: HTMLElement, currentSession: () => Session | undefined): void {
  const follow = (event: Event): void => {
    const group = event.target instanceof Element && event.target.closest("[data-key^='step:']");
    const time = group ? group.querySelector<SVGElement>(".hb-step")?.dataset["time"] : undefined;
    const session = currentSession();
    if (time === undefined || session === undefined) return;
    // The space bar would otherwise start the run as well.
    event.preventDefault();
    event.stopPropagation();
    session.clock.pause();
    session.read((engine) => engine.keep_causes());
    session.seek(Number(time));
  };
  box.addEventListener("click", follow);
  box.addEventListener("keydown", (event) => {
    if (event.key === "Enter" || event.key === " ") follow(event);
  });
}
