// The service worker of a build: compiled last, when all other files are there, and told their
// names and contents.
import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { build } from "vite";
import { ROOT } from "../lib/stages.mjs";

const DIST = join(ROOT, "dist");
const WORKER = join(ROOT, "web/site/service-worker.ts");
/** Files with a hash of their content in their name. */
const HASHED = /^assets\//;
const NAME = "sw.js";

/** What the service worker keeps: every file of the build.
 * @returns {{ url: string, revision: string | null }[]} */
function files() {
  return readdirSync(DIST, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .map((file) => {
      const url = relative(DIST, file).split(sep).join("/");
      const revision = createHash("sha256").update(readFileSync(file)).digest("hex").slice(0, 16);
      return { url, revision: HASHED.test(url) ? null : revision };
    })
    .filter(({ url }) => url !== NAME)
    .toSorted((a, b) => (a.url < b.url ? -1 : 1));
}

/** Writes `sw.js` beside the page. */
export async function buildServiceWorker() {
  await build({
    configFile: false,
    logLevel: "warn",
    define: { FILES: JSON.stringify(files()) },
    build: {
      outDir: DIST,
      emptyOutDir: false,
      copyPublicDir: false,
      target: "es2022",
      rolldownOptions: {
        input: WORKER,
        output: { format: "iife", entryFileNames: NAME },
      },
    },
  });
}
