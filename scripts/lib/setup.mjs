// What a fresh machine with Node and rustup still lacks: the toolchain and targets of
// rust-toolchain.toml, the npm packages, a Chromium for the tests. Each stage looks first and
// does nothing when all is there. Imports nothing but Node itself, for it runs before `npm ci`.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { findFirefox, findWebKit } from "./other-browsers.mjs";
import { fresh, stamp } from "./stamp.mjs";
import { Failure, output, run, runAsync } from "./stages.mjs";

/** @typedef {import("./stages.mjs").Stage} Stage */

// npm hands its settings down to scripts as environment variables. npm 11 then takes a user's own
// `allow-scripts` for a flag, which `npm ci` refuses. Our installs run no scripts anyway.
for (const name of Object.keys(process.env))
  if (/^npm_config_allow[-_]scripts$/i.test(name)) delete process.env[name];

function rust() {
  if (output("rustup", ["--version"]) === undefined) {
    throw new Failure(
      "Rust is missing. Install rustup from https://rustup.rs, then run this again.",
    );
  }
  const toml = readFileSync("rust-toolchain.toml", "utf8");
  /** @param {string} key */
  const list = (key) =>
    [
      ...(toml.match(new RegExp(`^${key} = \\[(.*)\\]`, "m"))?.[1] ?? "").matchAll(/"([^"]+)"/g),
    ].map((match) => match[1] ?? "");
  const channel = toml.match(/^channel = "(.+)"/m)?.[1];
  if (!channel) throw new Failure("rust-toolchain.toml names no channel");
  const has = (output("rustup", ["toolchain", "list"]) ?? "")
    .split("\n")
    .some((line) => line.startsWith(`${channel}-`));
  const targets = has
    ? (output("rustup", ["target", "list", "--installed", "--toolchain", channel]) ?? "").split(
        /\s+/,
      )
    : [];
  const components = has
    ? (output("rustup", ["component", "list", "--installed", "--toolchain", channel]) ?? "").split(
        /\s+/,
      )
    : [];
  const missing = [
    ...list("targets").filter((target) => !targets.includes(target)),
    ...list("components").filter(
      (name) => !components.some((component) => component.startsWith(name)),
    ),
  ];
  if (has && missing.length === 0) {
    console.log(`Rust ${channel} with ${list("targets").join(" and ")} is installed`);
    return;
  }
  console.log(`installing Rust ${channel}: ${missing.join(", ")}`);
  if (has) {
    // Installing the toolchain again would replace all of it.
    run("rustup", ["target", "add", "--toolchain", channel, ...list("targets")]);
    run("rustup", ["component", "add", "--toolchain", channel, ...list("components")]);
    return;
  }
  const options = [
    ...list("targets").flatMap((target) => ["--target", target]),
    ...list("components").flatMap((name) => ["--component", name]),
  ];
  run("rustup", [
    "toolchain",
    "install",
    channel,
    "--profile",
    "minimal",
    "--no-self-update",
    ...options,
  ]);
}

/**
 * The stage that installs the npm packages of a folder's lock file.
 * @param {string} name @param {string} folder @param {string} sample One of those packages.
 * @returns {Stage}
 */
export const packagesOf = (name, folder, sample) => ({
  name,
  async run() {
    const [lock, modules] = [join(folder, "package-lock.json"), join(folder, "node_modules")];
    const mark = stamp([lock]);
    if (fresh(modules, mark, [join(modules, sample, "package.json")])) {
      console.log(`The npm packages match ${lock}`);
      return;
    }
    const npm = process.env["npm_execpath"];
    // During an install from git, the environment holds the options of the user's own `npm install`.
    const ci = ["ci", "--include=dev", "--no-global", "--ignore-scripts", "--prefix", folder];
    await (npm ? runAsync(process.execPath, [npm, ...ci]) : runAsync("npm", ci));
    writeFileSync(join(modules, ".stamp"), mark);
  },
});

/**
 * Installs packages of Debian's. A name may list alternatives, as in `new | old`.
 * @param {string} what @param {...string} names
 */
function debian(what, ...names) {
  console.log(`${what}; installing Debian's package`);
  run("apt-get", ["update"]);
  run("apt-get", ["satisfy", "--yes", "--no-install-recommends", ...names], {
    DEBIAN_FRONTEND: "noninteractive",
  });
}

const canInstall = () => process.getuid?.() === 0 && existsSync("/usr/bin/apt-get");

async function chromium() {
  const { findChromium, HEADLESS } = await import("./chromium.mjs");
  let found = await findChromium();
  // Where nobody else uses the machine it is worth having the faster one beside another.
  const slow =
    process.env["CI"] !== undefined && !process.env["CHROMIUM"] && !found?.endsWith(HEADLESS);
  if ((!found || slow) && canInstall()) {
    try {
      debian("no headless Chromium here", HEADLESS);
    } catch (error) {
      console.warn(`${String(error)}: falling back to an ordinary Chromium`);
      if (!found) debian("Chromium is not installed", "chromium");
    }
    found = await findChromium();
  }
  if (!found) {
    throw new Failure(
      "The browser tests need a Chromium. Either of these will do, then run this again:\n" +
        "  npx playwright install --with-deps chromium\n" +
        "  your system's package (Debian, Ubuntu: sudo apt-get install chromium)\n" +
        "A Chromium somewhere else: CHROMIUM=/path/to/it npm test",
    );
  }
  console.log(`Chromium: ${found}`);
}

/**
 * The stage that finds or installs a browser of the long tests.
 * @param {string} name @param {() => string | undefined} find @param {string[]} debianPackages
 * @param {string} otherwise Advice for other systems. @returns {Stage}
 */
const otherBrowser = (name, find, debianPackages, otherwise) => ({
  name,
  run() {
    if (!find() && canInstall()) debian(`${name} is not installed`, ...debianPackages);
    const found = find();
    if (!found) {
      throw new Failure(
        `These tests need ${name}. On Debian: sudo apt-get satisfy "${debianPackages.join(", ")}"\n${otherwise}`,
      );
    }
    console.log(`${name}: ${found}`);
  },
});

/** @type {Stage} */
export const TOOLCHAIN = { name: "Rust toolchain", run: rust };

export const PACKAGES = packagesOf("npm packages", ".", "vite");

/** @type {Stage} */
export const BROWSER_SETUP = { name: "Chromium", run: chromium };

export const FIREFOX_SETUP = otherBrowser(
  "Firefox",
  findFirefox,
  ["firefox-esr"],
  "Any other Firefox will do too: FIREFOX=/path/to/it npm run test:all",
);

export const WEBKIT_SETUP = otherBrowser(
  "WebKit",
  findWebKit,
  // Ubuntu 26.04 has only the first name, and Debian 12 only the second.
  ["webkitgtk-webdriver | webkit2gtk-driver", "xvfb"],
  "On another Linux, put WebKitWebDriver and Xvfb on the PATH. Other systems cannot run this part.",
);
