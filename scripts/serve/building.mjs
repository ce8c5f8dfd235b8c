// The Vite plug-in that serves the page while parts of it are still being built. The page's side is
// web/engine/building.ts.
import { existsSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { normalizePath } from "vite";
import { thumbnail } from "../build/thumbnails.mjs";
import { FIRST, FULL } from "../build/wasm-build.mjs";
import { loadBuild } from "../lib/builds.mjs";
import { readCatalogue } from "../lib/engine.mjs";
import { protocolIn } from "../../web/shared/scenario-source.js";

/** @typedef {import("./background.mjs").Background} Background */

const PLACEHOLDER =
  '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 390 288"><text x="195" y="150" ' +
  'text-anchor="middle" font-family="sans-serif" font-size="20" fill="gray">Not built yet</text></svg>';

/** Draws a scenario's picture for the gallery, or a placeholder until its engine is there.
 * @param {Background} background @param {string} text */
async function still(background, text) {
  const { Engine } = await loadBuild(FIRST.name);
  if (Engine.own_protocols().includes(protocolIn(text))) return thumbnail(Engine, text);
  if (background.state !== "built") return PLACEHOLDER;
  return thumbnail((await loadBuild(FULL.name)).Engine, text);
}

/** @param {Background} background @returns {import("vite").Plugin} */
export function buildingPlugin(background) {
  return {
    name: "building",
    enforce: "pre",
    // The page names some generated files before they exist, and fetches them only afterwards.
    resolveId(source, importer, options) {
      if (importer === undefined || !/^\.[./]*\/generated\//.test(source)) return undefined;
      const id = normalizePath(resolve(dirname(importer), source));
      if (existsSync(id.replace(/\?.*/, ""))) return undefined;
      // Vite's scan for dependencies skips an id that begins like this.
      return "scan" in options && options.scan ? `\0${id}` : id;
    },
    // Vite refuses to give the URL of a file that does not exist yet.
    load(id) {
      const [, file, name] = /^(.*\/generated\/(.+))\?url$/.exec(id) ?? [];
      if (file === undefined || existsSync(file)) return undefined;
      return `export default ${JSON.stringify(`${this.environment.config.base}generated/${name}`)};`;
    },
    configureServer({ middlewares }) {
      middlewares.use("/__build", (request, response) => {
        if (request.url?.endsWith("?start")) background.start();
        response.setHeader("cache-control", "no-store").setHeader("content-type", "text/plain");
        response.end(background.state);
      });
      middlewares.use("/stills/", (request, response, next) => {
        const file = request.url?.replace(/\?.*/, "");
        const entry = readCatalogue().find(({ name }) => `/${name}.svg` === file);
        response.setHeader("cache-control", "no-store");
        const send = (/** @type {string} */ svg) =>
          response.setHeader("content-type", "image/svg+xml").end(svg);
        if (entry) still(background, entry.text).then(send, next);
        else response.writeHead(404).end();
      });
    },
  };
}
