// The data in web/generated/ that the page reads without an engine.
import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { loadBuild, protocolOf } from "../lib/builds.mjs";
import { PROTOCOLS } from "../lib/protocols.mjs";
import { Failure, ROOT, runAsync } from "../lib/stages.mjs";
import { unlessFresh } from "../lib/stamp.mjs";
import { languageReference } from "./playground.mjs";
import { compiled, FIRST, OUT, shipped, XTASK } from "./wasm-build.mjs";

/** @typedef {import("./wasm-build.mjs").Module} Module */

/** @param {string} name @param {unknown} value */
const writeJson = (name, value) => writeFileSync(`${OUT}/${name}.json`, JSON.stringify(value));

/** The protocols of the small engine. @returns {Promise<string[]>} */
export const firstProtocols = async () => (await loadBuild(FIRST.name)).Engine.own_protocols();

/** Every scenario's file.
 * @returns {{ name: string, text: string, digest: string, path: string }[]} */
function scenarioFiles() {
  const { status, stdout, stderr, error } = spawnSync(XTASK, ["catalogue"], {
    cwd: ROOT,
    encoding: "utf8",
    maxBuffer: Infinity,
  });
  if (status !== 0) throw new Failure(error?.message ?? stderr.trim());
  return JSON.parse(stdout);
}

/**
 * Writes the catalogue, and returns the scenario that the page opens with: the first one that the
 * small engine can run.
 * @param {{ isAlone?: boolean }} [options] `isAlone` leaves out what that engine cannot run.
 */
export async function writeCatalogue({ isAlone = false } = {}) {
  const protocols = await firstProtocols();
  const isInFirst = (/** @type {{ text: string }} */ it) => protocols.includes(protocolOf(it.text));
  const files = scenarioFiles().filter((file) => !isAlone || isInFirst(file));
  const first = files.find(isInFirst);
  if (first === undefined)
    throw new Failure(`${protocols.join(", ")}: the page needs a file in the folder scenarios/.`);
  const entryOf = (/** @type {typeof first} */ file) => {
    const { digest: _digest, path: _path, ...entry } = file;
    return { ...entry, hero: file === first };
  };
  writeJson("catalogue", files.map(entryOf));
  writeJson("hero", entryOf(first));
  writeJson("scenario-paths", Object.fromEntries(files.map(({ name, path }) => [name, path])));
  writeFileSync(`${OUT}/digests.txt`, files.map((it) => `${it.name} ${it.digest}\n`).join(""));
  return first.name;
}

/** Writes the drawings' symbols and style, and the reference of the scenario language. */
export async function writeConstants() {
  const bindings = await loadBuild(FIRST.name);
  writeJson("signs", bindings.symbols());
  writeJson("spacetime", bindings.spacetime_measures());
  writeJson("language", languageReference());
  writeFileSync(`${OUT}/picture.css`, bindings.picture_style());
}

/** Tells the page which engines it has, and how many bytes each is, or 0 until it is built.
 * @param {Module[]} engines */
export async function writeEngineList(engines) {
  const sizes = engines.map((it) => [
    it.name,
    existsSync(shipped(it)) ? statSync(shipped(it)).size : 0,
  ]);
  writeJson("builds", { firstProtocols: await firstProtocols(), bytes: Object.fromEntries(sizes) });
}

/** @param {string} folder @param {RegExp} pattern */
const filesIn = (folder, pattern) =>
  readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((name) => pattern.test(name))
    .map((name) => join(folder, name))
    .toSorted();

/** Writes what the page knows of each of an engine's protocols: its declaration, its entry under
 * "New scenario", and the source of its handlers. @param {Module} engine */
export async function writeProtocolData(engine) {
  const declarations = `${OUT}/declarations.json`;
  writeJson("declarations", (await loadBuild(engine.name)).declarations());
  // In a process of its own: the trial runs would keep a running server from answering.
  const list = () => runAsync(process.execPath, ["scripts/build/protocol-list.mjs", engine.name]);
  const listScripts = ["protocol-list", "playground", "starters"].map(
    (it) => `scripts/build/${it}.mjs`,
  );
  const listInputs = [compiled(engine), `${OUT}/catalogue.json`, ...listScripts];
  const sources = async () => {
    rmSync(`${OUT}/source`, { recursive: true, force: true });
    await runAsync(XTASK, ["sources", declarations, `${OUT}/source`]);
  };
  const sourceInputs = [declarations, ...filesIn("xtask/src", /\.rs$/)];
  await Promise.all([
    unlessFresh(`${OUT}/.protocols.stamp`, [...listInputs, ...filesIn(PROTOCOLS, /\.md$/)], list),
    unlessFresh(`${OUT}/.source.stamp`, [...sourceInputs, ...filesIn(PROTOCOLS, /\.rs$/)], sources),
  ]);
}
