// Records what a released command does with lines.txt, for cli/tests/compat_commands.rs:
//
//   node tests/compat/commands/record.mjs COMMAND > tests/compat/commands/RELEASE.jsonl
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";

const command = resolve(process.argv[2] ?? "");

/** Runs the command in a fresh copy of files/.
 * @param {string[]} words
 * @param {string} [input] The file to use as standard input.
 * @returns {{ code: number, output: string }} */
function call(words, input) {
  const cwd = mkdtempSync(join(tmpdir(), "record-"));
  cpSync(new URL("files", import.meta.url), cwd, { recursive: true });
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

/** The path of every key, such as `.verdicts[].plain`.
 * @param {unknown} value
 * @param {string} path
 * @returns {string[]} */
function keysOf(value, path) {
  if (Array.isArray(value)) return value.flatMap((item) => keysOf(item, `${path}[]`));
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) => [
    `${path}.${key}`,
    ...keysOf(inner, `${path}.${key}`),
  ]);
}

/** The keys in one JSON value, or in one value on each line. Other output has none.
 * @param {string} output
 * @returns {string[]} */
function jsonKeys(output) {
  for (const parts of [[output], output.trim().split("\n")]) {
    try {
      return [...new Set(parts.flatMap((part) => keysOf(JSON.parse(part), "")))].toSorted();
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
    }
  }
  return [];
}

/** Prints the flags of a subcommand, and of the subcommands below it.
 * @param {string[]} subcommand
 * @returns {void} */
function recordHelp(subcommand) {
  const { output } = call([...subcommand, "--help"]);
  const rows = output.matchAll(/^ {2}(?:(-\w), | {4})(--[\w-]+)/gm);
  const flags = [...rows].flatMap((row) => row.slice(1).filter(Boolean));
  console.log(JSON.stringify({ subcommand, flags }));
  const list = /^Commands:\n(.*?)\n\n/ms.exec(output)?.[1] ?? "";
  for (const [name] of list.matchAll(/(?<=^ {2})[\w-]+/gm))
    if (name !== "help") recordHelp([...subcommand, name]);
}

recordHelp([]);
for (const line of readFileSync(new URL("lines.txt", import.meta.url), "utf8").split("\n")) {
  if (line === "" || line.startsWith("#")) continue;
  const [typed, input] = line.split(" < ");
  const words = [...(typed ?? "").matchAll(/"([^"]*)"|\S+/g)].map((it) => it[1] ?? it[0]);
  const { code, output } = call(words, input);
  console.log(JSON.stringify({ words, input, code, keys: jsonKeys(output) }));
}
