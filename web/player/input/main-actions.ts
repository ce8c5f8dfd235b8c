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

/** A button that was chosen for this scenario, unlike those that every scenario has. */
export function isScenarioButton(view: ActionView): boolean {
  return isRewrite(view) || (view.key === "" && !view.action.startsWith("!"));
}

/** Whether a usual action does the same as one of the scenario's own buttons. */
function isRepeatOf(own: ActionView, usual: ActionView): boolean {
  const named = usual.resolved === "" ? "" : usual.action.replace("leader", usual.resolved);
  return own.action === usual.action || own.action === named;
}

/** Leaves out the usual actions that the scenario has its own button for, which gets their key. */
export function withoutRepeats(actions: readonly ActionView[]): ActionView[] {
  const own = actions.filter(isScenarioButton);
  const usual = actions.filter((action) => !own.includes(action));
  return actions.flatMap((action) => {
    if (!own.includes(action)) return own.some((one) => isRepeatOf(one, action)) ? [] : action;
    return { ...action, key: usual.find((one) => isRepeatOf(action, one))?.key ?? "" };
  });
}

export function asksWhy(actions: readonly ActionView[]): boolean {
  return actions.some(({ action }) => action === "!why");
}

/** At a violation, these matter less than the explanation and the fix. */
function isMinor({ action }: ActionView): boolean {
  return action === "!first-cause" || action === "!play-on";
}

/** Orders the engine's actions and those of a system under load by importance. */
export function ranked(
  actions: readonly ActionView[],
  ofLoad: readonly ActionView[],
  scenario = "",
): ActionView[] {
  if (asksWhy(actions)) return actions.toSorted((a, b) => Number(isMinor(a)) - Number(isMinor(b)));
  // The scenario's own buttons come first. One that stands in for a usual action has that one's key.
  const isOwn = (view: ActionView): boolean =>
    isScenarioButton(view) || scenario.includes(`button: "${view.label}"`);
  return withoutRepeats(actions).toSpliced(actions.findLastIndex(isOwn) + 1, 0, ...ofLoad);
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
