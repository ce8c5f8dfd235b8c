// Records a command's flags, and what it does with tests/compat/commands/lines.txt.
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { COMPAT } from "./releases.mjs";

/** @typedef {{ subcommand: string[], flags: string[] }} Help */
/** `types` has the types at each path of the JSON output, such as `".end_us": "integer|null"`.
 * @typedef {{ words: string[], input?: string | undefined, code: number,
 *   types?: Record<string, string> }} Call */

export const COMMANDS = join(COMPAT, "commands");

/** Runs the command in a fresh copy of files/.
 * @param {string} command @param {string[]} words
 * @param {string} [input] The file to use as standard input.
 * @returns {{ code: number, output: string }} */
function call(command, words, input) {
  const cwd = mkdtempSync(join(tmpdir(), "record-"));
  cpSync(join(COMMANDS, "files"), cwd, { recursive: true });
  const { status, stdout, error } = spawnSync(command, words, {
    cwd,
    input: input ? readFileSync(join(cwd, input)) : "",
    encoding: "utf8",
    maxBuffer: 2 ** 28,
  });
  rmSync(cwd, { recursive: true });
  if (status === null) throw error ?? new Error(`${words.join(" ")} was killed`);
  return { code: status, output: stdout };
}

/** The path and type of a value and of all values in it.
 * @param {unknown} value @param {string} path @returns {[string, string][]} */
function typesOf(value, path) {
  if (value === null) return [[path, "null"]];
  if (Array.isArray(value))
    return [[path, "array"], ...value.flatMap((item) => typesOf(item, `${path}[]`))];
  if (typeof value === "number") return [[path, Number.isInteger(value) ? "integer" : "float"]];
  if (typeof value !== "object") return [[path, typeof value]];
  const inner = Object.entries(value).flatMap(([key, it]) => typesOf(it, `${path}.${key}`));
  return [[path, "object"], ...inner];
}

/** Parses JSON for its types only. Every float becomes 0.5, or `1.0` would pass for an integer.
 * @param {string} json @returns {unknown} */
const parsed = (json) =>
  JSON.parse(
    json.replaceAll(/"(?:[^"\\]|\\.)*"|\d+[.eE][-+.\deE]+/g, (it) =>
      it.startsWith('"') ? it : "0.5",
    ),
  );

/** The types in one JSON value, or in one value on each line. Other output has none.
 * @param {string} output @returns {Record<string, string>} */
export function jsonTypes(output) {
  for (const parts of [[output], output.trim().split("\n")]) {
    try {
      /** @type {Map<string, Set<string>>} */
      const types = new Map();
      for (const [path, type] of parts.flatMap((part) => typesOf(parsed(part), "")))
        types.set(path, (types.get(path) ?? new Set()).add(type));
      return Object.fromEntries(
        [...types].map(([path, it]) => [path, [...it].toSorted().join("|")]),
      );
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
    }
  }
  return {};
}

/** The flags of a subcommand, and of the subcommands below it.
 * @param {string} command @param {string[]} subcommand @returns {Help[]} */
function helpOf(command, subcommand) {
  const { output } = call(command, [...subcommand, "--help"]);
  const rows = output.matchAll(/^ {2}(?:(-\w), | {4})(--[\w-]+)/gm);
  const flags = [...rows].flatMap((row) => row.slice(1).filter(Boolean));
  const list = /^Commands:\n(.*?)\n\n/ms.exec(output)?.[1] ?? "";
  const below = (list.match(/(?<=^ {2})[\w-]+/gm) ?? []).filter((name) => name !== "help");
  return [{ subcommand, flags }, ...below.flatMap((it) => helpOf(command, [...subcommand, it]))];
}

/** @param {string} command @returns {(Help | Call)[]} */
export function commandRecords(command) {
  const lines = readFileSync(join(COMMANDS, "lines.txt"), "utf8").split("\n");
  const calls = lines
    .filter((line) => line !== "" && !line.startsWith("#"))
    .map((line) => {
      const [typed = "", input] = line.split(" < ");
      const words = [...typed.matchAll(/"([^"]*)"|\S+/g)].map((it) => it[1] ?? it[0]);
      const { code, output } = call(command, words, input);
      return { words, input, code, types: jsonTypes(output) };
    });
  return [...helpOf(command, []), ...calls];
}

/** @param {Help | Call} record */
const subjectOf = (record) =>
  JSON.stringify("flags" in record ? record.subcommand : [record.words, record.input]);

/** The flags, exit codes and types that the earlier records, oldest first, do not have.
 * @param {(Help | Call)[]} records @param {(Help | Call)[]} earlier @returns {(Help | Call)[]} */
export function newRecords(records, earlier) {
  return records.flatMap(
    /** @returns {(Help | Call)[]} */ (record) => {
      const same = earlier.filter((it) => subjectOf(it) === subjectOf(record));
      if ("flags" in record) {
        const known = new Set(same.flatMap((it) => ("flags" in it ? it.flags : [])));
        const flags = record.flags.filter((flag) => !known.has(flag));
        return flags.length === 0 ? [] : [{ ...record, flags }];
      }
      const calls = same.filter((it) => "code" in it);
      const { types = {}, ...rest } = record;
      const added = Object.entries(types).filter(([path, type]) =>
        calls.every((it) => it.types?.[path] !== type),
      );
      if (added.length > 0) return [{ ...rest, types: Object.fromEntries(added) }];
      return calls.at(-1)?.code === record.code ? [] : [rest];
    },
  );
}
