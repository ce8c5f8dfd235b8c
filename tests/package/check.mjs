// Tests the npm package as a user gets it: packs it, lints it with publint and "Are the types
// wrong?", installs it into a fresh project, and uses it from Node, strict TypeScript and a Vite
// page. `npm run test:all -- "npm package, installed"` installs the linters and runs it.
import { cpSync, mkdtempDisposableSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import sirv from "sirv";
import { build } from "vite";
import { launchChromium } from "../../scripts/lib/chromium.mjs";
import { Failure, output, ROOT, run, runNode } from "../../scripts/lib/stages.mjs";

const PROJECT = join(import.meta.dirname, "project");
const LINTERS = "tests/package/node_modules";
const STRICT =
  "--noEmit --strict --ignoreConfig --target es2022 --lib es2023,dom,dom.iterable,esnext.disposable";
/** The `module` and `moduleResolution` settings to test. */
const RESOLUTIONS = [
  ["nodenext", "nodenext"],
  ["esnext", "bundler"],
];

/** @param {string} folder */
function pack(folder) {
  const args = ["pack", join(ROOT, "package"), "--pack-destination", folder, "--json"];
  const packed = output("npm", args);
  if (packed === undefined) throw new Failure("npm cannot pack the package");
  // npm 12 prints an object keyed by package name, and earlier versions print an array.
  const [{ filename, size }] = Object.values(JSON.parse(packed));
  console.log(`${filename}: ${Math.round(size / 1000)} kB`);
  return join(folder, filename);
}

/** @param {string} project @param {string} tarball */
function install(project, tarball) {
  cpSync(PROJECT, project, { recursive: true });
  writeFileSync(join(project, "package.json"), '{ "private": true, "type": "module" }');
  const quiet = ["--offline", "--ignore-scripts", "--no-audit", "--no-fund", "--silent"];
  run("npm", ["install", "--prefix", project, ...quiet, tarball]);
}

/** @param {string} project */
function compile(project) {
  for (const [module = "", resolution = ""] of RESOLUTIONS)
    runNode("node_modules/typescript/bin/tsc", [
      ...`${STRICT} --module ${module} --moduleResolution ${resolution}`.split(" "),
      join(project, "strict.ts"),
    ]);
}

/**
 * Builds and plays the project's page, and the `<iframe>` page that is copied beside it.
 * @param {string} project
 */
async function open(project) {
  await build({ configFile: false, root: project, base: "./", logLevel: "warn" });
  const copy = join(project, "dist/player");
  cpSync(join(project, "node_modules/happens-before/dist/player"), copy, { recursive: true });
  const server = createServer(sirv(join(project, "dist"), { dev: true }));
  await new Promise((resolve) => server.listen(0, () => resolve(undefined)));
  const address = server.address();
  const port = typeof address === "object" ? address?.port : undefined;
  const browser = await launchChromium();
  try {
    const page = await browser.newPage();
    page.on("pageerror", (error) => console.error(error));
    await page.goto(`http://localhost:${port}/`);
    // The page compares what its tag plays with what `Run` plays.
    await page.waitForFunction("document.title === 'the same run'", undefined, { timeout: 20_000 });
    await page.goto(`http://localhost:${port}/player/embed.html#text=protocol%20raft&at=900ms`);
    await page.locator("happens-before").getByRole("button", { name: "Play" }).waitFor();
  } finally {
    await browser.close();
    server.close();
  }
}

using folder = mkdtempDisposableSync(join(tmpdir(), "happens-before-package-"));
const tarball = pack(folder.path);
runNode(`${LINTERS}/publint/src/cli.js`, ["package", "--strict"]);
runNode(`${LINTERS}/@arethetypeswrong/cli/dist/index.js`, [tarball, "--profile", "esm-only"]);
const project = join(folder.path, "project");
install(project, tarball);
run(process.execPath, [join(project, "run.mjs")]);
compile(project);
await open(project);
console.log("the package works in Node, in strict TypeScript and in a page that Vite builds");
