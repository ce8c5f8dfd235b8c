// What the user has arranged around a run, which a page can store and bring back after a reload.

import { fieldsOf } from "../../shared/store.js";
import { TABS } from "../controls/side-panel.js";
import type { Tab } from "../controls/side-panel.js";
import type { Other } from "../features/compare/fork.js";
import type { Parts } from "./parts.js";

export interface Workspace {
  /** The tab of the side panel, if that is open. */
  readonly tab: Tab | undefined;
  /** The run that is shown beside this one. */
  readonly other: Other | undefined;
  /** The scenarios that Undo brings back, the oldest first. */
  readonly earlier: readonly string[];
}

/** Of the scenarios that Undo brings back, only the latest with this many characters in all are stored. */
const UNDO_CHARACTERS = 100_000;

export function workspaceOf({ panel, fork, run }: Parts): Workspace {
  const earlier = run.session?.earlier ?? [];
  let characters = 0;
  const tooOld = earlier.findLastIndex(({ length }) => (characters += length) > UNDO_CHARACTERS);
  // Without a run, the panel is open only to show why.
  const tab = panel.isOpen && run.session ? panel.selectedTab : undefined;
  return { tab, other: fork.other, earlier: earlier.slice(tooOld + 1) };
}

export function restoreWorkspace(
  { panel, fork, run }: Parts,
  { tab, other, earlier }: Workspace,
): void {
  run.session?.restoreUndo(earlier);
  // A focused guide hides the tabs, so there would be no way back to its own.
  if (tab && !panel.guide?.isFocused) panel.open(tab);
  if (other) fork.beside(other);
}

/** Validates a stored workspace, which another version of the site may have written. */
export function readWorkspace(value: unknown): Workspace {
  const { tab, other, earlier } = fieldsOf(value);
  const { title, text, within, forkedUs } = fieldsOf(other);
  const isOther =
    typeof title === "string" && typeof text === "string" && typeof within === "string";
  return {
    tab: TABS.find((it) => it === tab),
    other: isOther
      ? { title, text, within, ...(typeof forkedUs === "number" && { forkedUs }) }
      : undefined,
    earlier: Array.isArray(earlier) ? earlier.filter((it) => typeof it === "string") : [],
  };
}
