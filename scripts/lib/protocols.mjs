// The protocols that a command line can name: the features of the protocols' crate.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { Failure, ROOT } from "./stages.mjs";

/** The folder of all protocols, from the root of the repository. */
export const PROTOCOLS = "core/crates/protocols/src";
const MANIFEST = "core/crates/protocols/Cargo.toml";

/**
 * @typedef {object} Protocol
 * @property {string} name The one in scenarios.
 * @property {string} folder
 * @property {string | undefined} builtOn The folder of a protocol that its feature turns on too.
 */

/** @param {string} name */
const isFolder = (name) => existsSync(join(ROOT, PROTOCOLS, name, "mod.rs"));
/** @param {string} name */
const isProtocol = (name) => isFolder(name) && existsSync(join(ROOT, PROTOCOLS, name, "README.md"));

/** @returns {Protocol[]} */
export function allProtocols() {
  const manifest = readFileSync(join(ROOT, MANIFEST), "utf8");
  const features = [...manifest.matchAll(/^([\w-]+) = \[(?:"([\w-]+)")?/gm)];
  const folders = features.map(([, name = ""]) => name).filter(isProtocol);
  const alias = (/** @type {string} */ folder) =>
    features.find(([, name = "", target]) => target === folder && !isFolder(name))?.[1];
  return folders.map((folder) => ({
    name: alias(folder) ?? folder,
    folder,
    builtOn: features.find(([, name]) => name === folder)?.[2],
  }));
}

/** A protocol by its name in scenarios or by its folder's. @param {string} word */
export function protocolNamed(word) {
  const all = allProtocols();
  const found = all.find(({ name, folder }) => word === name || word === folder);
  if (found) return found;
  if (/^\w+$/.test(word) && isFolder(word) && !["kit", "common"].includes(word)) {
    throw new Failure(
      `The folder ${word} is not a protocol yet. It needs a README.md, a line in registry.rs, ` +
        `and the feature \`${word} = []\` in ${MANIFEST}. See docs/guides/write-a-protocol.md.`,
    );
  }
  const names = all.map(({ name }) => name).toSorted();
  throw new Failure(`There is no protocol “${word}”. The protocols are: ${names.join(", ")}.`);
}
