// The builds of the engine under Node, from web/generated/.
import { readFileSync, statSync } from "node:fs";
import { protocolIn } from "../../web/shared/scenario-source.js";

/** @typedef {typeof import("../../web/generated/happens_before.js")} Bindings */

/** @param {string} name */
export const generated = (name) => new URL(`../../web/generated/${name}`, import.meta.url);

/** Starts one build. A build that has changed since the last call is loaded again.
 * @param {string} name @returns {Promise<Bindings>} */
export async function loadBuild(name) {
  const module = generated(`${name}_bg.wasm`);
  /** @type {Bindings} */
  const bindings = await import(`${generated(`${name}.js`).href}?${statSync(module).mtimeMs}`);
  bindings.initSync({ module: readFileSync(module) });
  return bindings;
}

/** All builds behind one class, which picks by the scenario's protocol as the page does. */
export async function loadBuilds() {
  const { Engine: first } = await loadBuild("happens_before");
  const { Engine: full } = await loadBuild("full_engine");
  // It has no sandbox here, so it reads scenarios but runs no programs.
  const { Engine: nodes } = await loadBuild("nodes_engine");
  /** @param {string} text */
  const classFor = (text) =>
    [first, nodes].find((build) => build.own_protocols().includes(protocolIn(text))) ?? full;
  const Engine = new Proxy(full, { construct: (_, [text]) => new (classFor(text))(text) });
  return { Engine, classFor };
}
