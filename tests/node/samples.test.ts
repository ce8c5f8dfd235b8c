// Runs the manual's `console` blocks. `$ cat FILE` defines a file, and what follows `$ happens-before`
// must be the command's output. A line with only "…" stands for lines that are left out.
import { spawnSync } from "node:child_process";
import { mkdtempDisposableSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { COMMAND } from "./command.js";

const OMISSION = "…";
const PAGES = ["guides", "reference", "contributing"]
  .flatMap((folder) => readdirSync(`docs/${folder}`).map((name) => `docs/${folder}/${name}`))
  .filter((page) => page.endsWith(".md"))
  .concat("README.md");
const read = (page: string) => readFileSync(page, "utf8").replaceAll("\r\n", "\n");
const prompts = (text: string) => text.match(/^\$ happens-before/gm) ?? [];
const SAMPLES = PAGES.flatMap((page) =>
  [...read(page).matchAll(/^```console\n([^]*?)^```/gm)].map(([, text = ""]) => ({ page, text })),
);

/** Whether the output has the lines of the sample, and others only where it omits some. */
function matches(output: string[], sample: string[]): boolean {
  const [first, ...rest] = sample;
  if (first === undefined) return output.length === 0;
  if (first === OMISSION) return output.some((_, last) => matches(output.slice(last + 1), rest));
  return output[0] === first && matches(output.slice(1), rest);
}

test("an omission stands for at least one line, and nothing else may differ", () => {
  const output = ["a", "b", "c"];
  expect(matches(output, ["a", OMISSION])).toBe(true);
  expect(matches(output, [OMISSION, "b", OMISSION])).toBe(true);
  expect(matches(output, ["a", "b"])).toBe(false);
  expect(matches(output, ["a", OMISSION, "b", "c"])).toBe(false);
  expect(matches(output, [OMISSION, "d"])).toBe(false);
});

test("every command with a prompt is in a sample", () => {
  expect(SAMPLES.length).toBeGreaterThan(3);
  expect(SAMPLES.flatMap(({ text }) => prompts(text))).toEqual(PAGES.map(read).flatMap(prompts));
});

test.each(SAMPLES)("the sample in $page is what the command prints", ({ text }) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), "sample-"));
  for (const step of text.split(/^\$ /m).slice(1)) {
    const [line = "", ...shown] = step.trimEnd().split("\n");
    const [program, ...args] = line.split(" ");
    if (program === "cat") {
      writeFileSync(join(folder.path, ...args), `${shown.join("\n")}\n`);
      continue;
    }
    expect(program).toBe("happens-before");
    const { stdout, stderr } = spawnSync(COMMAND, args, { cwd: folder.path, encoding: "utf8" });
    const output = `${stdout}${stderr}`.trimEnd().split("\n");
    // If they differ, comparing the two shows where.
    expect(matches(output, shown) ? shown : output).toEqual(shown);
  }
});
