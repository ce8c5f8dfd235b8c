// What must hold of the page after every step of the random walk. These functions run in the page.
import type { HappensBefore } from "../../../web/player/element/player.js";
import type { Fault } from "./watch.js";

/** The faults that can be seen at rest, in the playground or in a block. */
export function faultsOnScreen(element: Element): Fault[] {
  const PICTURE_MIN_PX = 140;
  const faults: Fault[] = [];
  const report = (kind: string, detail: string) => faults.push({ kind, detail });
  const shown = (selector: string) =>
    [...(element.shadowRoot?.querySelectorAll<HTMLElement>(selector) ?? [])].filter((it) =>
      it.checkVisibility({ visibilityProperty: true }),
    );

  for (const label of shown(".actions [data-action] span")) {
    const range = document.createRange();
    range.selectNodeContents(label);
    const lines = new Set([...range.getClientRects()].map(({ top }) => Math.round(top)));
    if (lines.size > 1 || label.scrollWidth > label.clientWidth + 1)
      report("a button's label does not fit on one line", label.innerText);
  }

  const isCovered = shown(".panel, dialog").length > 0 && window.innerWidth < 1100;
  for (const picture of isCovered ? [] : shown(".picture, .views:not([inert]) > .stage")) {
    const box = picture.getBoundingClientRect();
    if (box.height < PICTURE_MIN_PX) report("the picture is too low", `${box.height} px`);
    const accused = picture
      .querySelector(".ring :is(.hb-accused, .hb-eb)")
      ?.getBoundingClientRect();
    if (accused && (accused.top > box.bottom || accused.bottom < box.top))
      report("the accused node is out of view", `at ${accused.top} px`);
  }
  for (const menu of shown(".menu")) {
    const { left, top, right, bottom } = menu.getBoundingClientRect();
    if (left < 0 || top < 0 || right > window.innerWidth + 1 || bottom > window.innerHeight + 8)
      report("a menu is outside the window", `from ${left}, ${top} to ${right}, ${bottom}`);
  }
  const { scrollWidth, clientWidth } = document.documentElement;
  if (scrollWidth > clientWidth + 1) report("the page scrolls sideways", `${scrollWidth} px`);
  return faults;
}

/** Where the playground's answers would cover less than the screen shows. */
export function faultsOfAnswers({ session, view, time }: HappensBefore): Fault[] {
  if (session === undefined || view === undefined || session.isComputing) return [];
  const faults: Fault[] = [];
  const endUs = session.read((engine) => engine.end());
  const shownUs = Math.max(time, ...view.lines.map(({ at }) => at ?? 0));
  const coveredUs = session.lengthToAnswer();
  if (coveredUs < Math.min(shownUs, endUs ?? Infinity))
    faults.push({ kind: "an answer omits part of the run", detail: `it ends at ${coveredUs} µs` });
  const goal = view.shownChecks.find((it) => it.is_pending && it.formal === "");
  if (goal && !goal.status && endUs === undefined && time > 0)
    faults.push({ kind: "a goal has no verdict so far", detail: goal.plain });
  return faults;
}

/** What must be the same after leaving the playground and returning to it. */
export function whatIsShown(lab: HappensBefore) {
  const textOf = (selector: string) => lab.root.querySelector(selector)?.textContent?.trim();
  const guide = [lab.guide?.label, textOf(".banner"), textOf(".lesson-place")].join();
  // The home page begins afresh, unless the visitor has acted on it.
  if (lab.guide?.isDemonstrating) return { guide };
  // A lesson goes back to its first passage.
  if (lab.guide?.foot) return { guide, scenario: lab.scenario };
  // A program that has only been opened has not started yet, unlike one that was rewound.
  if (lab.time === 0 && lab.session?.runsProgram) return { guide, scenario: lab.scenario };
  const run = { guide, scenario: lab.scenario, digest: lab.digest };
  // Of several captions that are due, a restored run shows the last.
  return lab.session?.narrator.hasQueue ? run : { ...run, caption: textOf(".caption") };
}
