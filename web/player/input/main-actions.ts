// Ranks the actions that apply at an instant, and decides which of them get a button. The others go
// into the "More" menu.

import type { ActionView } from "../../engine/interface.js";

const MOST_BUTTONS = 3;
/** Generous estimates for a button of the dock, so that choosing buttons needs no layout. */
const LETTER_PX = 6.9;
const AROUND_LABEL_PX = 26;
const GAP_PX = 8;

/** A button that changes the whole scenario: one of the scenario's own, or the fix for its bug. */
export function isRewrite({ action }: ActionView): boolean {
  return /^!(?:edit|repair) /.test(action);
}

export function asksWhy(actions: readonly ActionView[]): boolean {
  return actions.some(({ action }) => action === "!why");
}

/** Orders the engine's actions and those of a system under load by importance. */
export function ranked(
  actions: readonly ActionView[],
  ofLoad: readonly ActionView[],
): ActionView[] {
  if (asksWhy(actions)) {
    const isMinor = ({ action }: ActionView): number =>
      Number(action === "!first-cause" || action === "!play-on");
    return actions.toSorted((a, b) => isMinor(a) - isMinor(b));
  }
  // The scenario's own buttons come first, and only they have no shortcut.
  const usual = actions.findIndex(({ key }) => key !== "");
  return actions.toSpliced(usual < 0 ? actions.length : usual, 0, ...ofLoad);
}

/** The first action, and as many of the others as fit beside it. */
export function fitting(actions: readonly ActionView[], roomPx: number): ActionView[] {
  const chosen: ActionView[] = [];
  let leftPx = roomPx + GAP_PX;
  for (const action of actions) {
    const widthPx = action.label.length * LETTER_PX + AROUND_LABEL_PX + GAP_PX;
    if (chosen.length === MOST_BUTTONS || (chosen.length > 0 && widthPx > leftPx)) continue;
    chosen.push(action);
    leftPx -= widthPx;
  }
  return chosen;
}
