// The page and the command save byte-identical recordings of the same scenario.
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { CATALOGUE, loadEngine } from "../../scripts/lib/engine.mjs";
import { COMMAND } from "./command.js";

const folder = mkdtempSync(join(tmpdir(), "recording-"));
const path = (name: string) => join(folder, name);

const command = (...words: string[]) =>
  execFileSync(COMMAND, words, { encoding: "utf8", maxBuffer: 2 ** 28 });

afterAll(() => rmSync(folder, { recursive: true }));

/** What the page saves at an instant, or at the end. */
async function saved(text: string, timeUs?: number): Promise<string> {
  const Engine = await loadEngine();
  const engine = new Engine(text);
  engine.seek(timeUs ?? engine.length());
  const [time, digest] = [engine.time(), engine.digest()];
  const file = engine.exported("recording");
  // Saving must not move the displayed run.
  expect([engine.time(), engine.digest()]).toEqual([time, digest]);
  return file;
}

// These cover captions, expectations, a violation and its cause, non-ASCII text, and no end.
const TEXTS = {
  "leader-dies": CATALOGUE.find(({ name }) => name === "leader-dies")?.text ?? "",
  "forgotten-vote": CATALOGUE.find(({ name }) => name === "forgotten-vote")?.text ?? "",
  endless: 'scenario "“Größe” \\ — 🙂"\nprotocol echo\nnodes 3\nclient c1 every 100ms echo\n',
};

test.each(Object.entries(TEXTS))("%s, to its end", async (name, text) => {
  writeFileSync(path(`${name}.hb`), text);
  // Some of them are violated, as they should be.
  command("run", path(`${name}.hb`), "--trace", path(`${name}.jsonl`));
  expect(await saved(text)).toBe(readFileSync(path(`${name}.jsonl`), "utf8"));
});

test("a recording up to a given time", async () => {
  const text = TEXTS["leader-dies"];
  writeFileSync(path("part.hb"), text);
  const part = command("export", path("part.hb"), "--as", "json", "--until", "1234ms");
  expect(await saved(text, 1_234_000)).toBe(part);
});
