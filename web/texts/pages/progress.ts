// The texts for exporting and importing progress, and for what can be wrong with its file.

import { counted } from "../en/counts.js";

export const workNotStored =
  "This browser did not save your latest work, because its storage is full or switched off. Export your progress before you close or reload this page.";
export const closeWarning = "Close";

export const exportProgress = "Export progress";
export const exportExplained =
  "The file holds your completed tasks, your predictions and your code. Import it in another browser, or hand it to your teacher.";
export const yourName = "Your name";
export const saveTheFile = "Save the file";
export const cancelExport = "Cancel";
export const progressExported = (file: string) => `Your progress has been saved as “${file}”.`;

export const importProgress = "Import progress";
export const progressImported = (file: string, tasks: number, programs: number) =>
  `Added ${counted(tasks, "task", "tasks")} and ${counted(programs, "program", "programs")} from “${file}”.`;
export const entriesSkipped = (entries: number) =>
  `Skipped ${counted(entries, "entry", "entries")} that this course does not have.`;
export const codeDiffers = (steps: number) =>
  `The file has different code for ${counted(steps, "step", "steps")}. This browser's code stays unless you replace it.`;
export const localCode = "This browser's code";
export const importedCode = "The file's code";
export const codeInUse = "(in use)";
export const useImportedCode = "Replace it with the file's code";
export const useLocalCode = "Go back to this browser's code";

export const badFile = (file: string, cause: string) => `“${file}” cannot be used. ${cause}`;
export const fileUnreadable =
  "The browser could not read it. If it is a folder, choose the files in it.";
export const fileTooLarge = (megabytes: number) =>
  `It is larger than ${megabytes} MB, which no progress file is.`;
export const fileIsEmpty = "It is empty.";
export const notAProgressFile =
  "It is not a progress file. “Export progress” on the course page creates one.";
export const fileNotUtf8 =
  "It is not UTF-8 text. If it is a progress file, save it as UTF-8 or export it again.";
export const fileIsDamaged = (cause: string) =>
  `It is cut off or is no longer valid JSON (${cause}). Export it again.`;
export const fileIsNewer =
  "It comes from a newer version of this site. Press “Update now” if that appears at the top of the page, or else use the site that made the file.";
export const badField = (field: string) =>
  `Its field “${field}” is missing or invalid. Export it again.`;
export const badName = (longest: number) =>
  `Its field “name” must be text of at most ${longest} characters.`;
export const tooManyEntries = (field: string, most: number) =>
  `Its field “${field}” has more than ${most} entries.`;
export const badEntry = (field: string, key: string) =>
  `The entry “${key}” in its field “${field}” is invalid or too long. Export it again.`;
