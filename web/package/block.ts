// A fenced `happens-before` block as HTML, for the plug-ins of documentation tools. All of them
// write the same, made by the engine: the tag, and what is shown where no script runs. Works under
// Node, while a site is built.

import * as texts from "#texts";
import { guarded, Refused } from "../engine/guard.js";
import { loadEngineSync } from "./sync-engine.js";

/** The name of a block of ours. */
const NAME = "happens-before";

/** What all blocks of a site have in common. */
export interface BlockSettings {
  /** Address of a page of Happens-Before: every block gets a link that opens its run there. */
  readonly lab?: string;
}

/** Where a block is written, as far as its tool knows. */
export interface BlockPlace {
  readonly file?: string | undefined;
  /** The line of its opening fence, from 1. */
  readonly line?: number | undefined;
}

/** The options in the first line of a fenced block, or nothing when the block is not ours:
 * `happens-before at=900ms view=stage,script`. The name may be in braces or written as a class,
 * `{.happens-before}`; other classes and an id are no options. */
export function optionsOf(info: string): string | undefined {
  const [first = "", ...words] = info.split(/[\s{}]+/).filter((word) => /^[^#]/.test(word));
  const [, name = "", attached = ""] = /^\.?([^,]*),?(.*)$/.exec(first) ?? [];
  if (name.toLowerCase() !== NAME) return undefined;
  const options = [attached, ...words.filter((word) => !word.startsWith("."))];
  return options.join(" ").replaceAll(/^[ ,]+|[ ,]+$/g, "");
}

/** A block as HTML in one line. Throws an `Error` that says what is wrong in it, and where. */
export function blockHtml(
  text: string,
  options: string,
  settings: BlockSettings = {},
  place: BlockPlace = {},
): string {
  // Not every tool waits for a plug-in.
  const Engine = loadEngineSync(text);
  try {
    return guarded(() => Engine.block(text, options, settings.lab ?? ""));
  } catch (error: unknown) {
    const line = lineInFile(text, options, place) ?? place.line ?? 0;
    const why = reason(error, options, place.file, line);
    throw new Error(texts.blockNotPlayed(why), { cause: error });
  }
}

function reason(error: unknown, options: string, file: string | undefined, fence: number): string {
  if (!(error instanceof Refused)) {
    const why = texts.blockOptionsWrong(options, error instanceof Error ? error.message : "");
    if (fence === 0) return why;
    return `${file ? `${file}:${fence}:` : texts.lineNumber(fence)} ${why}`;
  }
  const places = error.diagnostics.map(({ line, column, message, hint }) =>
    file
      ? `${file}:${fence + line}:${column}: ${message} ${hint}`
      : `${texts.errorAt(fence + line, column, message)} ${hint}`,
  );
  return places.join("\n").trim();
}

/** The line of the block's fence in the file itself. Some tools remove front matter or expand
 * includes before they parse a page, and then count its lines differently. */
function lineInFile(text: string, options: string, place: BlockPlace): number | undefined {
  const lines = linesOf(place.file);
  const content = text.split("\n").map((line) => line.trim());
  const opensIt = (index: number): boolean =>
    optionsOf(/(?:`{3,}|~{3,})(.*)/.exec(lines[index] ?? "")?.[1] ?? "") === options &&
    content.every((line, offset) => (lines[index + 1 + offset] ?? "").trimEnd().endsWith(line));
  if (place.line !== undefined && opensIt(place.line - 1)) return place.line;
  const index = lines.findIndex((_, candidate) => opensIt(candidate));
  return index < 0 ? undefined : index + 1;
}

/** What is needed of Node. */
interface NodeProcess {
  getBuiltinModule(name: "node:fs"): { readFileSync(path: string, encoding: "utf8"): string };
}

function linesOf(file: string | undefined): string[] {
  if (file === undefined) return [];
  const process: NodeProcess = Reflect.get(globalThis, "process");
  try {
    return process
      .getBuiltinModule("node:fs")
      .readFileSync(file, "utf8")
      .split(/\r\n?|\n/);
  } catch {
    // A generated page has a name but no file.
    return [];
  }
}
