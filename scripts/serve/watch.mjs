// The Vite plug-in that brings edits of the protocols' folders to the open page. A changed scenario
// is only read again. Changed Rust is compiled if one protocol is being served.
import { join, resolve } from "node:path";
import { writeCatalogue } from "../build/assets.mjs";
import { buildFirstScreen } from "../build/steps.mjs";
import { PROTOCOLS } from "../lib/protocols.mjs";
import { explain, Failure, ROOT } from "../lib/stages.mjs";

const FOLDER = join(ROOT, PROTOCOLS);

/**
 * @param {import("./background.mjs").Background} background
 * @param {import("../lib/protocols.mjs").Protocol} [protocol]
 * @returns {import("vite").Plugin}
 */
export function watchPlugin(background, protocol) {
  return {
    name: "watch-protocols",
    configureServer({ watcher, moduleGraph, ws }) {
      /** Updates run one after the other. */
      let updated = Promise.resolve();
      let hasRustChanged = false;
      let isQueued = false;
      const update = async () => {
        const compiles = hasRustChanged;
        [isQueued, hasRustChanged] = [false, false];
        try {
          await (compiles && protocol ? buildFirstScreen([protocol.name]) : writeCatalogue());
          moduleGraph.invalidateAll();
          ws.send({ type: "full-reload" });
        } catch (error) {
          hasRustChanged ||= compiles;
          console.error(explain(error));
          const isKnown = error instanceof Failure && !compiles;
          const message = isKnown ? error.message : "The build failed. The terminal says why.";
          ws.send({ type: "error", err: { message, stack: "" } });
        }
      };
      watcher.add(FOLDER);
      watcher.on("all", (_event, file) => {
        const isRust = protocol !== undefined && /(?:\.rs|narration\.txt)$/.test(file);
        const isScenario = /[\\/]scenarios[\\/][^\\/]+\.hb$/.test(file);
        if (!resolve(file).startsWith(FOLDER) || !(isRust || isScenario)) return;
        if (isRust) background.outdate();
        hasRustChanged ||= isRust;
        if (!isQueued) updated = updated.then(update);
        isQueued = true;
      });
    },
  };
}
