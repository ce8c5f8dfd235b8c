// The page that is one file, but for the run and the engine: the player as one script, with its
// style and fonts. `web/player/features/export/one-file.ts` puts the rest in when somebody saves it.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { build } from "vite";
import { addressConstants } from "../lib/addresses.mjs";
import { gzippedModules } from "./gzipped-modules.mjs";
import { LICENCES } from "./licences.mjs";
import { withoutMissingEngines } from "./missing-engines.mjs";
import { texts } from "./texts.mjs";
import { workerOptions } from "./worker.mjs";

const WEB = join(import.meta.dirname, "../../web");
const ENGINE = "\0engine-of-the-page";

/**
 * The engine's address is the page's own content. The page holds only the build that its run needs,
 * and QuickJS only if the run has a program.
 * @returns {import("vite").Plugin}
 */
function engineInThePage() {
  return {
    name: "engine-in-the-page",
    enforce: "pre",
    resolveId: (source) =>
      source.endsWith(".wasm?url") ? ENGINE + /(\w+?)(_bg)?\.wasm/.exec(source)?.[1] : undefined,
    load(id) {
      if (!id.startsWith(ENGINE)) return undefined;
      const content = `document.querySelector("script[data-build=${id.slice(ENGINE.length)}]")?.textContent.trim()`;
      return `export default "data:application/gzip;base64," + ${content};`;
    },
  };
}

/** The page, with places for what is put in.
 * @returns {Promise<string>} */
export async function oneFilePage() {
  const built = await build({
    configFile: false,
    root: WEB,
    base: "./",
    mode: "one-file",
    define: addressConstants(),
    logLevel: "error",
    plugins: [withoutMissingEngines(), engineInThePage(), texts()],
    worker: {
      ...workerOptions(),
      plugins: () => [withoutMissingEngines(), gzippedModules(), texts()],
    },
    build: {
      write: false,
      target: "es2022",
      assetsInlineLimit: Number.MAX_SAFE_INTEGER,
      modulePreload: false,
      cssCodeSplit: false,
      rolldownOptions: { input: `${WEB}/one-file.ts`, output: { codeSplitting: false } },
    },
  });
  const output = [built].flat().flatMap((result) => ("output" in result ? result.output : []));
  const player = output.find((part) => part.type === "chunk");
  const style = output.find((part) => part.type === "asset" && part.fileName.endsWith(".css"));
  if (player?.type !== "chunk" || style?.type !== "asset")
    throw new Error("the single-file page is missing its script or its styles");
  return readFileSync(`${WEB}/one-file.html`, "utf8")
    .replace("<!--build style-->", () => String(style.source))
    .replace("<!--build player-->", () => asInline(player.code));
}

/** Copies a built site's licence notices into its page, which is passed on without the site.
 * @param {string} folder */
export function encloseLicences(folder) {
  const page = join(folder, "one-file.html");
  const notices = asInline(readFileSync(join(folder, LICENCES), "utf8"));
  const html = readFileSync(page, "utf8").replace("<!--build licences-->", () => notices);
  writeFileSync(page, html);
}

/** A script as it may stand in HTML: nothing in it ends it, or begins a comment.
 * @param {string} code */
function asInline(code) {
  return code.replaceAll(/<(?=\/script|!--)/gi, "\\x3c");
}
