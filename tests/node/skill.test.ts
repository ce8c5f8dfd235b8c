// Runs the commands of the skill file on its own scenarios, and checks the history in the guide.
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { COMMAND } from "./command.js";

const SKILL = readFileSync("SKILL.md", "utf8");
const SCENARIOS = /Save this as `(\S+)`:\n\n```happens-before\n([^]*?)```/g;
const COMMANDS = [...SKILL.matchAll(/^happens-before (.+?)(?: +# (.*))?$/gm)].map(
  ([, words = "", comment = ""]) => ({
    words,
    exitCode: Number(/exits with (\d)/.exec(comment)?.[1] ?? 0),
  }),
);

let folder: string;

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "skill-"));
  for (const [, name = "", text = ""] of SKILL.matchAll(SCENARIOS))
    writeFileSync(join(folder, name), text);
});

afterAll(() => rmSync(folder, { recursive: true }));

function expectExitCode(words: string, exitCode: number) {
  const result = spawnSync(COMMAND, words.split(" "), { cwd: folder, encoding: "utf8" });
  expect(result.status, result.stdout + result.stderr).toBe(exitCode);
}

test("the skill file has a name, a description and commands", () => {
  expect(SKILL).toMatch(/^---\nname: happens-before\ndescription: .+\n---\n/);
  expect(COMMANDS.length).toBeGreaterThan(5);
});

test.each([
  ["rust", "examples/tokio/shop/tests/faults/main.rs"],
  ["toml", "examples/tokio/.cargo/config.toml"],
])("its %s sample is from %s, and is in the guide too", (language, file) => {
  const [, sample = "missing"] = new RegExp(`\`\`\`${language}\\n([^]*?)\`\`\``).exec(SKILL) ?? [];
  expect(readFileSync(file, "utf8")).toContain(sample);
  expect(readFileSync("docs/guides/test-a-tokio-service.md", "utf8")).toContain(sample);
});

test.each([
  ["rust", "examples/tokio/shop/tests/faults/main.rs"],
  ["text", "docs/guides/test-a-tokio-service.md"],
])("the README's %s sample is from %s", (language, file) => {
  const fence = new RegExp(`\`\`\`${language}\\n([^]*?)\`\`\``);
  const [, sample = "missing"] = fence.exec(readFileSync("README.md", "utf8")) ?? [];
  const source = readFileSync(file, "utf8");
  // A line that begins with "…" or "// …" stands for lines that are left out.
  for (const piece of sample.split(/^ *(?:\/\/ )?….*\n/m)) expect(source).toContain(piece);
});

test.each(COMMANDS)("happens-before $words", ({ words, exitCode }) => {
  expectExitCode(words, exitCode);
});

test("the guide's history is sequentially consistent, but not linearizable", () => {
  const [, history = ""] =
    /```json\n([^]*?)```/.exec(
      readFileSync("docs/guides/test-any-program-or-history.md", "utf8"),
    ) ?? [];
  writeFileSync(join(folder, "history.jsonl"), history);
  expectExitCode("check history.jsonl", 1);
  expectExitCode("check history.jsonl --consistency sequential", 0);
});
