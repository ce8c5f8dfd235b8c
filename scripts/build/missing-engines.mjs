// A player with only some protocols has fewer engines. The page never asks for one that is not in
// web/generated/builds.json, but its modules still name the files. This plug-in leaves them out.
import { readFileSync } from "node:fs";
import { generated } from "../lib/builds.mjs";

const EMPTY = "\0missing-engine";

/** @returns {import("vite").Plugin} */
export function withoutMissingEngines() {
  /** @type {{ bytes: Record<string, number> }} */
  const { bytes } = JSON.parse(readFileSync(generated("builds.json"), "utf8"));
  return {
    name: "without-missing-engines",
    enforce: "pre",
    resolveId(source) {
      const file = /\/generated\/(full_engine|nodes_engine|quickjs)/.exec(source)?.[1];
      const engine = file === "quickjs" ? "nodes_engine" : file;
      return engine === undefined || engine in bytes
        ? undefined
        : EMPTY + source.replaceAll(/\W/g, "-");
    },
    load: (id) => (id.startsWith(EMPTY) ? 'export default "";' : undefined),
  };
}
