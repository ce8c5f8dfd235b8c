// The texts of the dialog that lists the earlier versions of what the user has typed.

import { counted } from "./counts.js";

export const versionsOfCode =
  "This browser keeps the versions of this program that you have typed.";
export const versionsOfScenarios =
  "This browser keeps the scenarios and designs that you have typed or imported, even those with errors.";
export const noVersionsYet = "There are none yet.";
export const versionsUntitled = "Scenarios without a title";
export const undatedVersion = "From an earlier release";
export const versionOnScreen = "on screen";
export const versionLength = (lines: number) => counted(lines, "line", "lines");
export const versionOnlyLacks = "It has no line that the text on screen lacks.";
export const wholeVersion = "Show all of it";
export const restoreVersion = "Restore";
export const deleteVersion = "Delete";
export const versionDeleted = "Deleted.";
