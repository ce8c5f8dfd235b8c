// Installs each package into a folder outside the checkout and has it do its main job there.
import assert from "node:assert/strict";
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import {
  cpSync,
  existsSync,
  lutimesSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { launchChromium } from "../../scripts/lib/chromium.mjs";
import { ROOT } from "../../scripts/lib/stages.mjs";
import { HAS_ENGINES } from "../../scripts/build/steps.mjs";
import { pageWithProgram } from "../own-node.mjs";

const SCENARIO = join(ROOT, "tests/stored/scenario-1/basic.hb");
const RECORDING = join(ROOT, "tests/stored/recording-1/basic.jsonl");
const TEXT = readFileSync(SCENARIO, "utf8");
const DIGEST = /"digest":"(\w{16})"/.exec(readFileSync(RECORDING, "utf8"))?.[1];
const STALE_READ = `{:process 0 :type :invoke :f :write :value 1}
{:process 0 :type :ok :f :write :value 1}
{:process 1 :type :invoke :f :read :value nil}
{:process 1 :type :ok :f :read :value 2}
`;

export const scratch = mkdtempSync(join(tmpdir(), "happens-before-installs-"));
process.once("exit", () => rmSync(scratch, { recursive: true }));

/** A user's environment: nothing of `npm run` is in it. What is tested here is the way to an
 * install, so the protocols are compiled without optimisation, into a folder that the installs share. */
const env = {
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^npm_/i.test(name))),
  CARGO_TARGET_DIR: join(scratch, "target"),
  [HAS_ENGINES]: "",
  CARGO_INCREMENTAL: "0",
  CARGO_PROFILE_DEV_DEBUG: "0",
  CARGO_PROFILE_DEV_OPT_LEVEL: "0",
  CARGO_PROFILE_QUICK_OPT_LEVEL: "0",
  // A packed crate has no profile of ours.
  CARGO_PROFILE_RELEASE_OPT_LEVEL: "0",
};

/**
 * Lets the next install use what the last one has compiled. Each clones the same commit, but cargo goes
 * by the times of files, and would take a new clone for an edit. So the build is dated a day ahead.
 */
export function keepBuild() {
  const tomorrow = new Date(Date.now() + 24 * 3_600_000);
  for (const path of readdirSync(env.CARGO_TARGET_DIR, { recursive: true }))
    lutimesSync(join(env.CARGO_TARGET_DIR, path), tomorrow, tomorrow);
}

function folderFor(name) {
  const folder = join(scratch, name);
  mkdirSync(folder);
  return folder;
}

const run = (cwd, command, ...args) => execFileSync(command, args, { cwd, env, stdio: "inherit" });

function checkCommand(cwd, [command, ...first]) {
  const call = (...args) => spawnSync(command, [...first, ...args], { cwd, env, encoding: "utf8" });
  assert.equal(call("digest", SCENARIO).stdout.trim(), DIGEST);
  writeFileSync(join(cwd, "stale.edn"), STALE_READ);
  assert.equal(call("check", "stale.edn").status, 1);
}

const skillIn = (folder) => readFileSync(join(folder, "SKILL.md"), "utf8");

/** The package in this folder has the skill file for coding agents. */
export function checkSkill(folder) {
  assert.equal(skillIn(folder), skillIn(ROOT));
}

const noticesIn = (folder) => readFileSync(join(folder, "licences.txt"), "utf8");

/** These folders have the notices of a command and of a site. An archive has no site. */
export function checkLicences(ofCommand, ofSite) {
  assert.match(noticesIn(ofCommand), /^## wasmi /m);
  if (ofSite) assert.match(noticesIn(ofSite), /^## lit-html [^]*^## wasm-bindgen /m);
}

/** Runs `test` on a page with a JavaScript node that gives this reply. */
function testProgram(cwd, [command, ...first], { reply, path = process.env["PATH"] } = {}) {
  writeFileSync(join(cwd, "echo.md"), pageWithProgram(reply));
  const options = { cwd, env: { ...env, PATH: path }, encoding: "utf8" };
  const { status, stdout, stderr } = spawnSync(command, [...first, "test", "echo.md"], options);
  return { status, output: `${stdout}${stderr}` };
}

/** The command passes a correct JavaScript node and fails a wrong one. `path` replaces PATH. */
export function checkJavaScript(cwd, command, path) {
  const correct = testProgram(cwd, command, { path });
  assert.equal(correct.status, 0, correct.output);
  const wrong = testProgram(cwd, command, { path, reply: '"something else"' });
  assert.equal(wrong.status, 1, wrong.output);
  assert.match(wrong.output, /Results are valid: violated/);
}

/** Starts a command that serves a page, and looks at the address that it prints first. */
async function served(cwd, [command, ...args], look) {
  const child = spawn(command, args, { cwd, env, detached: true, stdio: ["ignore", "pipe", 2] });
  const browser = await launchChromium();
  try {
    const [address] = await Promise.race([
      once(createInterface({ input: child.stdout }), "line"),
      once(child, "exit").then(() => assert.fail(`${command} ended instead of serving`)),
    ]);
    assert.match(address, /^http:\/\/localhost:\d+\//);
    const page = await browser.newPage();
    await page.goto(address);
    await look(page);
  } finally {
    await browser.close();
    if (child.pid && child.exitCode === null) process.kill(-child.pid);
  }
}

async function playsTheScenario(page) {
  await page.waitForFunction((text) => {
    const player = document.querySelector("happens-before");
    return player?.digest && player.scenario.trim() === text.trim();
  }, TEXT);
  await page.locator("happens-before").evaluate((player) => player.seek(Infinity));
  await page.waitForFunction(
    (digest) => document.querySelector("happens-before").digest === digest,
    DIGEST,
  );
}

/** `source` is what follows `npm install`. */
export async function checkNpm(...source) {
  const folder = folderFor("npm");
  writeFileSync(join(folder, "package.json"), '{ "private": true, "type": "module" }');
  run(folder, "npm", "install", "--no-audit", "--no-fund", ...source);
  run(folder, process.execPath, join(ROOT, "tests/package/samples.mjs"), folder);
  const installed = join(folder, "node_modules/happens-before");
  checkSkill(installed);
  const platform = `${process.platform}-${process.arch}`;
  checkLicences(join(installed, "bin", platform), join(installed, "dist/player"));

  // With --no, npx never looks in a registry.
  const npx = ["npx", "--no", "--", "happens-before"];
  checkCommand(folder, npx);
  checkJavaScript(folder, npx);
  await served(folder, npx, async (page) => {
    await page.getByRole("button", { name: /\bn1, / }).waitFor();
    const tag = `<happens-before><pre>${TEXT}</pre></happens-before>`;
    await page.route("**/host.html", (route) =>
      route.fulfill({
        contentType: "text/html",
        body: `${tag}<script type="module" src="index.js"></script>`,
      }),
    );
    await page.goto(new URL("host.html", page.url()).href);
    await playsTheScenario(page);
  });
  await served(folder, [...npx, "open", SCENARIO], playsTheScenario);
  await served(folder, [...npx, "open", RECORDING], async (page) => {
    await playsTheScenario(page);
    await page.locator(".made-of", { hasText: "recorded" }).waitFor();
  });
  await served(folder, [...npx, "open", "stale.edn"], (page) =>
    page
      .getByText(/not linearizable/i)
      .first()
      .waitFor(),
  );
}

/** `source` is what follows `pip install`. */
export async function checkPip(source) {
  const folder = folderFor("pip");
  const tool = (name) => join(folder, "venv/bin", name);
  run(folder, "python3", "-m", "venv", "venv");
  run(folder, tool("pip"), "install", "--quiet", "mkdocs==1.6.1", source);
  checkCommand(folder, [tool("happens-before")]);
  const [python] = readdirSync(join(folder, "venv/lib"));
  const installed = join(folder, "venv/lib", python, "site-packages/happens_before");
  checkSkill(installed);
  checkLicences(installed, join(installed, "player"));
  // Node is not on this PATH.
  checkJavaScript(folder, [tool("happens-before")], join(folder, "venv/bin"));
  await served(folder, [tool("happens-before"), "open", SCENARIO], playsTheScenario);

  mkdirSync(join(folder, "docs"));
  writeFileSync(join(folder, "docs/index.md"), `# A run\n\n\`\`\`happens-before\n${TEXT}\`\`\`\n`);
  const theme = "theme: { name: mkdocs, highlightjs: false }";
  writeFileSync(join(folder, "mkdocs.yml"), `site_name: Runs\n${theme}\nplugins: [happens-before]`);
  run(folder, tool("mkdocs"), "build", "--strict");
  const site = [tool("happens-before"), "open", "--playground", "site"];
  await served(folder, site, playsTheScenario);
  assert.ok(existsSync(join(folder, "site/happens-before/index.html")));

  const plugins = "plugins: [{ happens-before: { playground: false } }]";
  writeFileSync(join(folder, "mkdocs.yml"), `site_name: Runs\n${theme}\n${plugins}`);
  run(folder, tool("mkdocs"), "build", "--strict");
  await served(folder, site, playsTheScenario);
  assert.ok(!existsSync(join(folder, "site/happens-before/index.html")));
}

/** Makes the crate that "Write a protocol" describes. */
function writeTutorial(folder, dependency) {
  const manifest = `[package]
name = "ids"
edition = "2024"

[dependencies]
happens-before = ${dependency}

[dev-dependencies]
happens-before-test = ${dependency}
`;
  const root = `extern crate alloc;
use happens_before::kit;
pub mod ids;
#[cfg(test)]
mod chaos;
`;
  writeFileSync(join(folder, "Cargo.toml"), manifest);
  cpSync(join(ROOT, "tests/tutorial/ids/mod.rs"), join(folder, "src/ids.rs"));
  cpSync(join(ROOT, "tests/tutorial/chaos.rs"), join(folder, "src/chaos.rs"));
  writeFileSync(join(folder, "src/lib.rs"), root);
}

/** `dependency` gives what follows a crate's name in Cargo.toml, `command` what follows
 * `cargo install`; `config` is passed to every call of cargo. Only packed crates carry QuickJS. */
export function checkCargo({ dependency, command, config = [], hasQuickJs = false }) {
  const folder = folderFor("cargo");
  writeTutorial(folder, dependency);
  run(folder, "cargo", "test", "--quiet", ...config);

  // Cargo assumes that its git checkouts never change. In the shared folder, it would take what
  // another install built from other sources.
  const places = ["--root", folder, "--target-dir", join(folder, "target")];
  run(folder, "cargo", "install", "--quiet", ...places, ...command, ...config);
  const installed = join(folder, "bin/happens-before");
  checkCommand(folder, [installed]);
  if (hasQuickJs) checkJavaScript(folder, [installed]);
  else {
    const refusal = testProgram(folder, [installed]);
    assert.equal(refusal.status, 2, refusal.output);
    assert.match(refusal.output, /no JavaScript engine[^]*npm run build:quickjs/);
  }
  const { status, stderr } = spawnSync(installed, ["open", SCENARIO], { env, encoding: "utf8" });
  assert.equal(status, 3);
  assert.match(stderr, /has no page to serve[^]*npm run build/);
}
