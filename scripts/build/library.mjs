// Adds the library to the built site in dist/: the element and `Run` with the engine beside them,
// the same with the engine in the scripts, the plug-ins and the types. Also writes the manifest of
// the element.
//
// The library's files are in dist/player/, which also has `embed.js` and `embed.html`. So that folder
// is a player for plain HTML, without the playground, and costs no second copy of the engines. The site
// loads its engines from there too.
import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { build } from "vite";
import { addressConstants } from "../lib/addresses.mjs";
import { assetNames, chunkNames, gzippedModules } from "./gzipped-modules.mjs";
import { litWithoutGlobals } from "./lit.mjs";
import { loaderPlugin } from "./loader.mjs";
import { manifest } from "./manifest.mjs";
import { ROOT, runNode } from "../lib/stages.mjs";
import { texts } from "./texts.mjs";
import { workerOptions } from "./worker.mjs";

const DIST = join(ROOT, "dist");
/** The element with `Run`, and plug-ins of documentation tools. */
const ENTRIES = ["index", "markdown-it", "remark", "vitepress"];
/** The files of the site that the player's folder needs too. */
const FROM_SITE = ["licences.txt", "one-file.html"];

/** Vite's helpers, without the preloading. The second is for an import whose result is wrapped in a function. */
const PLAIN_HELPERS = `export const __vitePreload = (load) => load();
export const __vitePreloadThunk = (load) => load().then((thunk) => thunk?.());`;

/**
 * Vite puts a helper around each `import()` that asks the browser for other parts at the same time, by
 * addresses that webpack cannot read. A bundler of the page that the package is for does that itself.
 * @type {import("vite").Plugin}
 */
const plainImports = {
  name: "plain-imports",
  enforce: "pre",
  load: (id) => (id.endsWith("vite/preload-helper.js") ? PLAIN_HELPERS : undefined),
  generateBundle: {
    order: "post",
    handler(_options, bundle) {
      // Webpack would write a path of the author's machine in place of the helper's last argument.
      for (const file of Object.values(bundle))
        if (file.type === "chunk") file.code = file.code.replaceAll("],import.meta.url)", "])");
    },
  },
};

/** As a script, the catalogue would make every host's Vite warn of a large chunk.
 * @type {import("vite").Plugin} */
const fetchedCatalogue = {
  name: "fetched-catalogue",
  enforce: "pre",
  resolveId: (source) => (source.endsWith("/catalogue.json") ? "\0catalogue" : undefined),
  load(id) {
    if (id !== "\0catalogue") return undefined;
    const file = JSON.stringify(`${join(ROOT, "web/generated/catalogue.json")}?url`);
    return `import url from ${file}; export default fetch(url).then((response) => response.json());`;
  },
};

/** @param {string} name */
const entry = (name) => join(ROOT, `web/package/${name}.ts`);

/** Builds scripts into a folder of dist/, and returns its files.
 * @param {string} folder @param {Record<string, string>} input
 * @param {import("vite").Rolldown.OutputOptions} output
 * @param {boolean} inline Whether the engines are in the scripts, or beside them. */
async function scripts(folder, input, output, inline) {
  const built = await build({
    configFile: false,
    root: join(ROOT, "web"),
    base: "./",
    publicDir: false,
    mode: "package",
    define: addressConstants(),
    logLevel: "warn",
    plugins: [
      litWithoutGlobals(),
      plainImports,
      !inline && fetchedCatalogue,
      gzippedModules(),
      texts(),
      loaderPlugin(),
    ],
    worker: { ...workerOptions(), plugins: () => [gzippedModules(), texts()] },
    build: {
      outDir: join(DIST, folder),
      emptyOutDir: false,
      chunkSizeWarningLimit: Infinity,
      target: "es2022",
      assetsInlineLimit: inline ? Number.MAX_SAFE_INTEGER : 0,
      modulePreload: false,
      rolldownOptions: { input, preserveEntrySignatures: "strict", output },
    },
  });
  return [built].flat().flatMap((result) => ("output" in result ? result.output : []));
}

/** dist/player/, and the package's entries in dist/, which re-export from there. */
async function player() {
  const input = {
    ...Object.fromEntries(ENTRIES.map((name) => [name, entry(name)])),
    player: join(ROOT, "web/embed.ts"),
    frame: join(ROOT, "web/embed.html"),
  };
  for (const file of await scripts(
    "player",
    input,
    { assetFileNames: assetNames("assets"), chunkFileNames: chunkNames("assets") },
    false,
  )) {
    if (file.type !== "chunk" || !file.isEntry || !ENTRIES.includes(file.name)) continue;
    const line = `export { ${file.exports.join(", ")} } from "./player/${file.fileName}";\n`;
    writeFileSync(join(DIST, `${file.name}.js`), line);
  }
  for (const name of FROM_SITE) cpSync(join(DIST, name), join(DIST, "player", name));
}

function inlined() {
  const output = {
    entryFileNames: "[name].js",
    chunkFileNames: chunkNames("parts"),
    assetFileNames: "parts/[name]-[hash][extname]",
  };
  return scripts("inline", { index: entry("index") }, output, true);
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

/** The types of `happens-before/react`, which declare the tag for JSX. They are written here, so that
 * this project needs no React. @param {ReturnType<typeof manifest>} elements */
function jsxTypes({ modules }) {
  const attributes = modules
    .flatMap(({ declarations }) => declarations)
    .flatMap((it) => it.attributes ?? [])
    .map(({ name, type }) => `  ${name}?: ${type?.text ?? "string"};`);
  const text = `import type { DetailedHTMLProps, HTMLAttributes } from "react";
import type { HappensBefore } from "./index.js";
export * from "./index.js";

interface TagAttributes extends HTMLAttributes<HappensBefore> {
${attributes.join("\n")}
}

declare module "react" {
  namespace JSX {
    interface IntrinsicElements {
      "happens-before": DetailedHTMLProps<TagAttributes, HappensBefore>;
    }
  }
}
`;
  writeFileSync(join(DIST, "types/package/react.d.ts"), text);
}

for (const folder of ["player", "inline", "types"])
  rmSync(join(DIST, folder), { recursive: true, force: true });
await player();
await inlined();
types();
const elements = manifest();
jsxTypes(elements);
writeFileSync(join(ROOT, "custom-elements.json"), JSON.stringify(elements, undefined, 2));
