// The engine under Node: the same wasm module that the page loads.
import { readFileSync } from "node:fs";
import { generated, loadBuilds } from "./builds.mjs";

/** `advance` stopped at a violation, or has spent its budget of events for one call. */
const GO_ON = [1, 3];

/** @param {string} name */
const read = (name) => readFileSync(generated(name), "utf8");

/** The scenarios that come with the page, as they were last generated.
 * @returns {{ tab: string, name: string, title: string, about: string, keywords: string, text: string, hero: boolean }[]} */
export const readCatalogue = () => JSON.parse(read("catalogue.json"));

export const CATALOGUE = readCatalogue();

/** Each scenario's file by its name, from the root of the repository. @type {Record<string, string>} */
export const SCENARIO_PATHS = JSON.parse(read("scenario-paths.json"));

/** The digest that is pinned in each scenario's file, by the scenario's name. */
export const PINNED_DIGESTS = new Map(
  [...read("digests.txt").matchAll(/^([a-z0-9-]+) ([0-9a-f]{16})$/gm)].map(([, name, pinned]) => [
    name,
    pinned,
  ]),
);

/** Loads the module and gives its class Engine. */
export async function loadEngine() {
  return (await loadBuilds()).Engine;
}

/**
 * The digest of a scenario played to its end; violations do not stop it.
 * @param {string} text
 */
export async function digest(text) {
  const Engine = await loadEngine();
  const engine = new Engine(text);
  const until = engine.length();
  while (GO_ON.includes(engine.advance(until)));
  return engine.digest();
}
