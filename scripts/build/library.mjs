// Adds the library to the built site in dist/: the element and `Run` with the engine beside them,
// the same with the engine in the scripts, the plug-ins and the types. Also writes the manifest of
// the element.
import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { build } from "vite";
import { addressConstants } from "../lib/addresses.mjs";
import { litWithoutGlobals } from "./lit.mjs";
import { manifest } from "./manifest.mjs";
import { ROOT, runNode } from "../lib/stages.mjs";
import { texts } from "./texts.mjs";
import { WORKER } from "./worker.mjs";

const DIST = join(ROOT, "dist");
/** The element with `Run`, and plug-ins of documentation tools. */
const ENTRIES = ["index", "markdown-it", "remark", "vitepress"];

/**
 * Vite puts a helper around each `import()` that asks the browser for other parts at the same time, by
 * addresses that webpack cannot read. A bundler of the page that the package is for does that itself.
 * @type {import("vite").Plugin}
 */
const plainImports = {
  name: "plain-imports",
  enforce: "pre",
  load: (id) =>
    id.endsWith("vite/preload-helper.js")
      ? "export const __vitePreload = (load) => load();"
      : undefined,
};

/** Scripts, with the engine beside them or in them.
 * @param {string} folder @param {string[]} names @param {boolean} inline */
async function scripts(folder, names, inline) {
  await build({
    configFile: false,
    root: join(ROOT, "web"),
    base: "./",
    publicDir: false,
    mode: "package",
    define: addressConstants(),
    logLevel: "warn",
    plugins: [litWithoutGlobals(), plainImports, texts()],
    worker: { ...WORKER, plugins: () => [texts()] },
    build: {
      outDir: join(DIST, folder),
      emptyOutDir: false,
      chunkSizeWarningLimit: Infinity,
      target: "es2022",
      assetsInlineLimit: inline ? Number.MAX_SAFE_INTEGER : 0,
      modulePreload: false,
      rolldownOptions: {
        input: Object.fromEntries(
          names.map((name) => [name, join(ROOT, `web/package/${name}.ts`)]),
        ),
        preserveEntrySignatures: "strict",
        output: {
          entryFileNames: "[name].js",
          chunkFileNames: "parts/[name]-[hash].js",
          assetFileNames: "parts/[name]-[hash][extname]",
        },
      },
    },
  });
}

/** The types that the entries lead to. The compiler writes those of every file that it has read. */
function types() {
  const all = join(DIST, "all-types");
  const emit = "--noEmit false --declaration --emitDeclarationOnly --rootDir web --outDir";
  const compiler = "node_modules/typescript/bin/tsc";
  runNode(compiler, ["--project", "tsconfig.json", ...emit.split(" "), all]);
  const wanted = new Set(ENTRIES.map((name) => join(all, `package/${name}.d.ts`)));
  for (const file of wanted) {
    const text = readFileSync(file, "utf8");
    for (const [, from = ""] of text.matchAll(/from "(\.[^"]+)\.js"/g))
      wanted.add(join(dirname(file), `${from}.d.ts`));
    const to = join(DIST, "types", relative(all, file));
    cpSync(file, to);
  }
  rmSync(all, { recursive: true });
}

for (const folder of ["parts", "inline", "types"])
  rmSync(join(DIST, folder), { recursive: true, force: true });
await scripts(".", ENTRIES, false);
await scripts("inline", ["index"], true);
types();
writeFileSync(join(ROOT, "custom-elements.json"), JSON.stringify(manifest(), undefined, 2));
