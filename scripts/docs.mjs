// `npm run docs`: sets up what is missing and leaves the site of the documentation in dist/docs/,
// beside the page whose player it uses; builds that page, too, if it is not there. After
// `npm run build`, which empties dist/, it has to run again.
import { cpSync, existsSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { GENERATE, LIBRARY, SITE } from "./build/steps.mjs";
import { packagesOf } from "./lib/setup.mjs";
import { run, runNode, runStages } from "./lib/stages.mjs";

/** @typedef {import("./lib/stages.mjs").Stage} Stage */

const TOOLS = "docs/.vitepress";
const OUT = "dist/docs";
/** The crates for users, with the names of their folders. That for tokio needs Linux. */
const CRATES = Object.fromEntries(
  ["", "-test", ...(process.platform === "linux" ? ["-tokio"] : [])]
    .map((suffix) => `happens-before${suffix}`)
    .map((name) => [name, name.replaceAll("-", "_")]),
);

/** A page for each protocol, from what it declares. */
function protocols() {
  rmSync("docs/protocols", { recursive: true, force: true });
  const command = "run --quiet --bin happens-before -- reference --pages docs/protocols";
  run("cargo", command.split(" "));
}

/** What the package can be told in JavaScript, as its README says it. */
async function javascript() {
  // Modules that need npm packages are imported after the set-up has installed those.
  const { readme } = await import("./build/manifest.mjs");
  const [, text = ""] = readme().split(/^# .*\n/m);
  writeFileSync("docs/reference/javascript-package.md", `# The JavaScript package\n${text}`);
}

/** What `cargo doc` makes of the crates that others use. */
function rust() {
  const crates = Object.keys(CRATES).flatMap((name) => ["--package", name]);
  // rustdoc would link to any other crate that it finds there.
  rmSync("target/doc", { recursive: true, force: true });
  run("cargo", ["doc", "--no-deps", ...crates]);
  const out = join(OUT, "api/rust");
  rmSync(out, { recursive: true, force: true });
  // What the crates share, such as `search.index`, has a dot in its name. `.lock` is not for readers.
  const shared = readdirSync("target/doc").filter((name) => name.indexOf(".") > 0);
  for (const name of [...shared, ...Object.values(CRATES)])
    cpSync(join("target/doc", name), join(out, name), { recursive: true });
  for (const name of Object.values(CRATES))
    cpSync(join("target/doc/src", name), join(out, "src", name), { recursive: true });
}

async function links() {
  const { checkLinks } = await import("./test/links.mjs");
  await checkLinks(OUT);
}

/** @type {Stage[]} */
export const DOCS = [
  packagesOf("packages of the documentation", TOOLS, "vitepress"),
  LIBRARY,
  { name: "pages of the protocols", run: protocols },
  { name: "page of the npm package", run: javascript },
  {
    name: "documentation",
    run: () => runNode(join(TOOLS, "node_modules/vitepress/bin/vitepress.js"), ["build", "docs"]),
  },
  { name: "documentation of the crates", run: rust },
  { name: "links of the documentation", run: links, check: true },
];

if (import.meta.main) {
  const page = existsSync("dist/embed.js") ? [] : [SITE];
  await runStages([...GENERATE, ...page, ...DOCS]);
}
