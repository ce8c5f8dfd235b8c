// The texts for exporting and importing progress, and for what can be wrong with its file.

import { counted } from "../en/counts.js";

export const exportProgress = "Export progress";
export const exportExplained =
  "The file holds your progress in the course, with your answers and your code. Keep it as a backup, or import it in another browser.";
export const exportOwnWork =
  "Include my designs, scenarios and programs from outside the course. Leave this unticked if the file is for your teacher.";
export const yourName = "Your name, which goes into the file";
export const saveTheFile = "Save the file";
export const cancelExport = "Cancel";
export const progressExported = (file: string) => `Your progress has been saved as “${file}”.`;

export const importProgress = "Import progress";
export function progressImported(
  file: string,
  added: Record<"tasks" | "programs" | "scenarios" | "designs", number>,
): string {
  const counts = [
    counted(added.tasks, "task", "tasks"),
    counted(added.programs, "program", "programs"),
    ...(added.scenarios > 0 ? [counted(added.scenarios, "scenario", "scenarios")] : []),
    ...(added.designs > 0 ? [counted(added.designs, "design", "designs")] : []),
  ];
  if (added.tasks + added.programs + added.scenarios + added.designs === 0)
    return `Merged “${file}”. This browser already had all of its tasks, programs and designs.`;
  return `Merged “${file}” with this browser's work, which added ${new Intl.ListFormat("en-GB").format(counts)}.`;
}
export const laterVersionsImported = (texts: number) =>
  `The file had a later version of ${counted(texts, "program or design", "programs or designs")}. This browser's code and designs are still there, under “Earlier versions”.`;
export const tasksSkipped = (tasks: number) =>
  `Skipped ${counted(tasks, "task", "tasks")} that this course does not have.`;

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
