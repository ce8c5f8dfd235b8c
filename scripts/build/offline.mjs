// Builds the site's service worker. It is compiled last, because it contains the list of all other files.
import { createHash } from "node:crypto";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { gzipSync } from "node:zlib";
import { build } from "vite";
import { isHashed, PAGE, stemOf } from "../../web/site/offline/files.js";
import { ROOT } from "../lib/stages.mjs";

/** @typedef {import("../../web/site/offline/files.js").BuildFile} BuildFile */

const WORKER = join(ROOT, "web/site/offline/service-worker.ts");

/** Fetched ahead: every script and style, so that no part of a page that has been used is missing, and the
 * engines of the built-in protocols and of the history checker. */
const AHEAD =
  /^assets\/.*\.(?:js|css)$|^(?:player\/)?assets\/(?:happens_before|full_engine|checker)_bg\./;

/** Only search engines and link previews ask for these. */
const FOR_CRAWLERS = /^(?:lessons\/.*\.png|sitemap\.xml)$/;

/** A page that has no script of its own saves itself with this, if it is the first of a visit. */
const SAVES_ITSELF = `<script type="module">const workers = navigator.serviceWorker;
if (workers && !workers.controller) workers.register("../sw.js").then(() => workers.ready).then(({ active }) =>
active.postMessage({ kind: "keep", visited: [location.href, ...[...document.images].map(({ src }) => src)] }), () => {});</script>`;
const WITHOUT_SCRIPT = /^(?:lessons|simplifications)\//;

/** @param {string | Buffer} content */
const hashOf = (content) => createHash("sha256").update(content).digest("hex").slice(0, 16);

/** Every file's content, by its path. @param {string} folder */
function contentsOf(folder) {
  const paths = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(folder, join(entry.parentPath, entry.name)).split(sep).join("/"))
    .filter((path) => !FOR_CRAWLERS.test(path));
  return new Map(paths.toSorted().map((path) => [path, readFileSync(join(folder, path))]));
}

/** Writes the build's id into its HTML files, and returns it.
 * @param {string} folder @param {Map<string, Buffer>} contents */
function stamp(folder, contents) {
  const id = hashOf([...contents].map(([path, content]) => `${path} ${hashOf(content)}`).join());
  for (const [path, content] of contents) {
    if (!path.endsWith(".html")) continue;
    const script = WITHOUT_SCRIPT.test(path) ? SAVES_ITSELF : "";
    const html = String(content)
      .replace("<head>", `<head><meta name="build" content="${id}" />`)
      .replace("</body>", `${script}</body>`);
    if (!html.includes(id)) throw new Error(`${path} has no <head> for the id of the build.`);
    contents.set(path, Buffer.from(html));
    writeFileSync(join(folder, path), html);
  }
  return id;
}

/** @param {Map<string, Buffer>} contents @param {import("vite").Rolldown.OutputBundle} bundle
 * @param {string} id @returns {BuildFile[]} */
function filesOf(contents, bundle, id) {
  const page = String(contents.get(PAGE));
  return [...contents].map(([path, content]) => {
    const part = bundle[path];
    const imports =
      part?.type === "chunk" ? [...part.imports, ...(part.viteMetadata?.importedCss ?? [])] : [];
    const isShell = path === PAGE || (isHashed(path) && page.includes(path));
    const role = isShell ? "shell" : AHEAD.test(stemOf(path)) ? "ahead" : undefined;
    return {
      path,
      bytes: gzipSync(content).length,
      ...(isHashed(path) ? {} : { revision: path.endsWith(".html") ? id : hashOf(content) }),
      ...(role ? { role } : {}),
      ...(imports.length > 0 ? { imports } : {}),
    };
  });
}

/** Writes `sw.js` beside the page.
 * @param {string} folder @param {import("vite").Rolldown.OutputBundle} bundle */
export async function buildServiceWorker(folder, bundle) {
  const contents = contentsOf(folder);
  const id = stamp(folder, contents);
  await build({
    configFile: false,
    logLevel: "warn",
    define: { THIS_BUILD: JSON.stringify({ id, files: filesOf(contents, bundle, id) }) },
    build: {
      outDir: folder,
      emptyOutDir: false,
      copyPublicDir: false,
      target: "es2022",
      rolldownOptions: { input: WORKER, output: { format: "iife", entryFileNames: "sw.js" } },
    },
  });
}
