// A recorded run from a file of the visitor's: chosen or dropped on the player. It is read here
// and nowhere else; nothing is sent anywhere.

import * as texts from "#texts";
import type { Diagnostic, Engine, Watching } from "./interface.js";
import { buildFor, exportsOf } from "./builds.js";
import { guarded, loadEngine, Refused } from "./engine.js";

function refuse(): never {
  const wrong: Diagnostic = {
    line: 1,
    column: 1,
    length: 1,
    message: texts.recordingIsReadOnly,
    hint: "",
  };
  // The engine's own way to say no; `guarded` makes an error of it.
  throw [wrong];
}

/** The answers of a recording to what only an engine that executes can do. */
const REFUSALS: Omit<Engine, keyof Watching> = {
  advance_within: refuse,
  yield_to_page() {},
  yielded: () => false,
  limit: () => undefined,
  event_text(this: Watching, event) {
    return this.said?.(event) ?? "";
  },
  act: refuse,
  ghost: refuse,
  edit: refuse,
  retimed: () => undefined,
  without_line: refuse,
  parting: () => undefined,
  with_seed: () => undefined,
  without_bug: refuse,
  button_text: refuse,
  with_figure: refuse,
  menu: () => [],
  link_menu: () => [],
  message_menu: () => [],
  network_menu: () => [],
  counts: refuse,
  live_parameters: () => [],
  traces: () => [],
  waterfalls: () => [],
  partition_report: refuse,
  with_chaos: refuse,
  with_chaos_frozen: () => undefined,
  chaos_kinds: () => [],
  ails: () => [],
  note: () => undefined,
  troubles: () => new Float64Array(),
  operation_of: () => undefined,
  events_of: () => new Uint32Array(),
  goals: () => [],
  assess: () => [],
  changes: () => [],
  end_needed: () => undefined,
  account: () => undefined,
  state_change: () => undefined,
  last_step: () => undefined,
  still: refuse,
  still_for: refuse,
  diagram: refuse,
  telling: () => [],
  seek_telling: refuse,
  why_not: () => [],
  cuts: () => [],
  exported: () => "",
};

const LONGEST_BYTES = 256 * 1024 * 1024;

/** What plays the recording in a file. Throws with the place of what is wrong with it. */
export async function readRecording(file: File): Promise<Engine> {
  if (file.size > LONGEST_BYTES) throw new Error(texts.fileTooLarge(file.name));
  const [content] = await Promise.all([file.text(), loadEngine()]);
  const { Recording } = exportsOf(buildFor(""));
  try {
    return Object.assign(
      guarded(() => new Recording(content)),
      REFUSALS,
    );
  } catch (error: unknown) {
    const first = error instanceof Refused ? error.diagnostics[0] : undefined;
    if (first === undefined) throw error;
    throw new Error(texts.errorInFile(file.name, first.line, first.message), { cause: error });
  }
}

/** Whether a file is a recording, which says so in its first line. */
export async function isRecording(file: File): Promise<boolean> {
  return (await file.slice(0, 10).text()) === '{"format":';
}

/** Lets the visitor choose a file. */
export function chooseFile(open: (file: File) => void, accept = ".jsonl,.hb,.txt"): void {
  const input = document.createElement("input");
  input.type = "file";
  input.accept = accept;
  input.addEventListener("change", () => {
    const [file] = input.files ?? [];
    if (file) open(file);
  });
  input.click();
}

/** Files may be dropped on the element; it shows that while one is over it. */
export function acceptDrops(element: HTMLElement, open: (file: File) => void): void {
  const over = (event: DragEvent, is: boolean): void => {
    if (!event.dataTransfer?.types.includes("Files")) return;
    event.preventDefault();
    element.toggleAttribute("data-dropping", is);
  };
  element.addEventListener("dragover", (event) => over(event, true));
  element.addEventListener("dragleave", (event) => over(event, false));
  element.addEventListener("drop", (event) => {
    over(event, false);
    const [file] = event.dataTransfer?.files ?? [];
    if (file) open(file);
  });
}

/** The scenario that a file is, or that a page in it plays: of one file, or somebody's documentation.
 * Throws for what shows a run and holds none. */
export async function textIn(file: File): Promise<string | undefined> {
  if (file.name.endsWith(".hb")) return file.text();
  const shows = /^(?:image|video)\//.test(file.type);
  if (!shows && !/\.html?$/i.test(file.name)) return undefined;
  const page = shows ? "" : await file.text();
  const parsed = new DOMParser().parseFromString(page, "text/html");
  const text = parsed.querySelector("happens-before pre")?.textContent;
  if (!text) throw new Error(texts.fileHoldsNoRun(file.name));
  return text.replace(/^\n/, "");
}
