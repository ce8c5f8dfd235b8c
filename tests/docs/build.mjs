// Builds the example sites with the real documentation tools, each in a folder of its own below
// target/docs, where the tools stay installed for the next time.
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { Failure, ROOT, run } from "../../scripts/lib/stages.mjs";

const SOURCES = join(ROOT, "tests/docs");
const TARGET = join(ROOT, "target/docs");
const MDBOOK = "0.5.4";
const MKDOCS = "1.6.1";
const PYMDOWN = "14.0.1";
/** The command is called by its name, as a stranger would have it. */
const COMMAND = { PATH: [join(ROOT, "target/debug"), process.env["PATH"]].join(delimiter) };

const mdbook = join(TARGET, "bin/mdbook");
const python = join(TARGET, "python/bin/python");
const PIP = ["-m", "pip", "install", "--quiet", "--disable-pip-version-check"];

/** A block for every info string of the shared table that plays. */
const FENCES = readFileSync(join(SOURCES, "fences.tsv"), "utf8")
  .split("\n")
  .map((row) => row.split("\t"))
  .filter(([, outcome]) => outcome === "plays")
  .map(([info]) => `\`\`\`${info}\nprotocol raft\nend 2s\n\`\`\`\n`);

/** The packages of a site, ours as a copy of what would be published. @param {string} folder */
function npm(folder) {
  // Its version is the same while it changes, and webpack goes by that.
  for (const old of [
    join(folder, "node_modules/happens-before"),
    join(ROOT, "node_modules/.cache"),
  ])
    rmSync(old, { recursive: true, force: true });
  const quiet = ["--no-package-lock", "--install-links", "--ignore-scripts", "--no-audit"];
  run("npm", ["install", "--prefix", folder, "--no-fund", ...quiet]);
}

/** Fails unless a built page has this many widgets. @param {string} file @param {number} expected */
function expectWidgets(file, expected) {
  const found = readFileSync(file, "utf8").split("<happens-before").length - 1;
  if (found !== expected) throw new Failure(`${file} has ${found} widgets, not ${expected}`);
}

/**
 * `page`: where the page goes; `site`: where the built site is then; `fences`: where the page of
 * `FENCES` is in that site.
 * @typedef {{ page: string, site: string, fences?: string, install: (folder: string) => void, build: (folder: string) => void }} Tool
 * @type {Record<string, Tool>}
 */
const TOOLS = {
  mdbook: {
    page: "src/index.md",
    site: "book",
    fences: "fences.html",
    install() {
      if (existsSync(mdbook)) return;
      const command = `install --debug --locked --no-default-features mdbook@${MDBOOK} --root`;
      run("cargo", [...command.split(" "), TARGET]);
    },
    build(folder) {
      run(mdbook, ["build", folder], COMMAND);
      expectWidgets(join(folder, "book/includes.html"), 2);
    },
  },
  vitepress: {
    page: "index.md",
    site: ".vitepress/dist",
    fences: "fences.html",
    install: npm,
    build: (folder) =>
      run(process.execPath, [
        join(folder, "node_modules/vitepress/bin/vitepress.js"),
        "build",
        folder,
      ]),
  },
  docusaurus: {
    page: "docs/index.md",
    site: "build",
    fences: "fences/index.html",
    install: npm,
    build: (folder) =>
      run(process.execPath, [
        join(folder, "node_modules/@docusaurus/core/bin/docusaurus.mjs"),
        "build",
        folder,
      ]),
  },
  mkdocs: {
    page: "docs/index.md",
    site: "site",
    fences: "fences/index.html",
    install() {
      if (!existsSync(python)) run("python3", ["-m", "venv", join(TARGET, "python")]);
      run(python, [...PIP, `mkdocs==${MKDOCS}`, `pymdown-extensions==${PYMDOWN}`]);
    },
    build(folder) {
      // From what is built already, with the command that the other tools use.
      const prebuilt = join(TARGET, "prebuilt");
      rmSync(prebuilt, { recursive: true, force: true });
      cpSync(join(ROOT, "package/dist"), join(prebuilt, "dist"), { recursive: true });
      cpSync(join(ROOT, "SKILL.md"), join(prebuilt, "SKILL.md"));
      cpSync(join(ROOT, "target/debug/happens-before"), join(prebuilt, "bin/here/happens-before"));
      run(python, [...PIP, "--force-reinstall", "--no-deps", join(ROOT, "python")], {
        HAPPENS_BEFORE_PREBUILT: prebuilt,
        HAPPENS_BEFORE_PLATFORM: "here",
        HAPPENS_BEFORE_WHEEL_TAG: "any",
      });
      const config = join(folder, "mkdocs.yml");
      run(python, ["-m", "mkdocs", "build", "--strict", "--config-file", config], COMMAND);
      expectWidgets(join(folder, "site/containers/index.html"), 10);
      if (existsSync(join(folder, "site/happens-before/index.html")))
        throw new Failure("MkDocs has added the playground in spite of `playground: false`");
    },
  },
  remark: {
    page: "index.md",
    site: "site",
    install: npm,
    build: (folder) => run(process.execPath, [join(folder, "build.js")]),
  },
};

/** Builds the site of each of these tools, or of all; gives their folders by name. A tool that this
 * machine cannot install is left out.
 * @param {string[]} names @returns {Map<string, string>} */
export function buildSites(names) {
  run("cargo", ["build", "--quiet", "--bin", "happens-before"]);
  const sites = new Map();
  for (const [name, { page, site, fences, install, build }] of Object.entries(TOOLS)) {
    if (names.length > 0 && !names.includes(name)) continue;
    const folder = join(TARGET, name);
    mkdirSync(folder, { recursive: true });
    cpSync(join(SOURCES, name), folder, { recursive: true });
    cpSync(join(SOURCES, "page.md"), join(folder, page));
    if (fences) writeFileSync(join(folder, dirname(page), "fences.md"), FENCES.join("\n"));
    try {
      install(folder);
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      console.log(`SKIPPED ${name}: this machine cannot install it (${error.message})`);
      continue;
    }
    build(folder);
    if (fences) expectWidgets(join(folder, site, fences), FENCES.length);
    sites.set(name, join(folder, site));
  }
  if (sites.size === 0) throw new Failure("none of the documentation tools can be installed here");
  return sites;
}
