// Tests the GitHub Action without GitHub, by running its steps in order on a small repository:
// first with passing documentation, and then with failing documentation. Last, it downloads the
// command from a mock release.
import { strict as assert } from "node:assert";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { linkSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { writeArchive } from "../scripts/build/release-files.mjs";
import { ROOT } from "../scripts/lib/stages.mjs";
import { pageWithProgram } from "./own-node.mjs";

/** @typedef {{ if?: string, run?: string, uses?: string, env?: Record<string, string>, "working-directory"?: string }} Step */

const yaml = createRequire(join(ROOT, "docs/.vitepress/package.json"))("yaml");
/** @type {{ inputs: { paths: { default: string } }, runs: { steps: Step[] } }} */
const action = yaml.parse(readFileSync(join(ROOT, "action.yml"), "utf8"));
const [matcher] = JSON.parse(
  readFileSync(join(ROOT, ".github/problems.json"), "utf8"),
).problemMatcher;

const place = mkdtempSync(join(tmpdir(), "happens-before-action-"));
const GOOD = "protocol raft\nseed 3\nend 1s\nexpect leader\n";

/**
 * Expands expressions as GitHub would.
 * @param {string} text
 */
function filled(text, paths = action.inputs.paths.default) {
  const values = {
    "github.action_path": ROOT,
    "github.action_repository": "owner/name",
    "github.action_ref": "main",
    "inputs.paths": paths,
  };
  return text.replaceAll(/\$\{\{ *(.+?) *\}\}/g, (_, name) => {
    const value = Object.entries(values).find(([known]) => known === name)?.[1];
    assert(value !== undefined, `nothing is known of ${name}`);
    return value;
  });
}

/** @param {Step} step @param {string} [paths] @param {Record<string, string>} [overrides] */
function play({ run = "", env = {}, "working-directory": folder = place }, paths, overrides) {
  const given = Object.entries(env).map(([name, value]) => [name, filled(value, paths)]);
  const { status, stdout } = spawnSync(
    "bash",
    ["--noprofile", "--norc", "-eo", "pipefail", "-c", run],
    {
      cwd: filled(folder),
      encoding: "utf8",
      stdio: ["ignore", "pipe", "inherit"],
      env: {
        ...process.env,
        GITHUB_ACTION_PATH: ROOT,
        GITHUB_OUTPUT: join(place, "output"),
        RUNNER_TEMP: place,
        ...Object.fromEntries(given),
        ...overrides,
      },
    },
  );
  return { status, stdout };
}

/** Serves a folder and prints its port. It is a process of its own, because `play` blocks this one. */
const SERVER = `const files = require("sirv")(process.argv[1]);
  const server = require("node:http").createServer(files);
  server.listen(0, "127.0.0.1", () => process.stdout.write(String(server.address().port)));`;

/** Serves the compiled command as a release for three platforms, with a broken file for a fourth. */
async function checkRelease() {
  const { version } = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8"));
  const folder = join(place, "site/owner/name/releases/download", `v${version}`);
  /** @param {string} platform */
  const archive = (platform) => join(folder, `happens-before-${version}-${platform}.tar.gz`);
  const bin = join(place, "happens-before/bin");
  mkdirSync(folder, { recursive: true });
  writeArchive(bin, folder, `happens-before-${version}-linux-x64`);
  for (const platform of ["darwin-arm64", "win32-x64"])
    linkSync(archive("linux-x64"), archive(platform));
  writeFileSync(archive("linux-arm64"), "not an archive");

  const [download, ...compile] = action.runs.steps;
  const test = compile.pop();
  for (const step of compile) assert.match(step.if, /^steps\.release\.outputs\.found != 'true'/);
  assert.match(compile.at(-1).uses, /^actions\/cache\/save@/, "a failed test keeps the build");
  const server = spawn(process.execPath, ["--eval", SERVER, join(place, "site")], { cwd: ROOT });
  try {
    const [port] = await once(server.stdout, "data", { signal: AbortSignal.timeout(60_000) });
    const GITHUB_SERVER_URL = `http://127.0.0.1:${String(port)}`;
    for (const [ACTION_REF, RUNNER_OS, RUNNER_ARCH, isFound] of [
      [`v${version}`, "Linux", "X64", true],
      [`v${version}`, "macOS", "ARM64", true],
      [`v${version}`, "Windows", "X64", true],
      [`v${version}`, "Windows", "ARM64", false],
      [`v${version}`, "Linux", "ARM64", false],
      ["main", "Linux", "X64", false],
    ]) {
      rmSync(bin, { recursive: true, force: true });
      writeFileSync(join(place, "output"), "");
      const runner = { ACTION_REF, RUNNER_OS, RUNNER_ARCH, GITHUB_SERVER_URL };
      assert.equal(play(download, undefined, runner).status, 0);
      const output = readFileSync(join(place, "output"), "utf8");
      assert.equal(output, isFound ? "found=true\n" : "", JSON.stringify(runner));
      if (isFound) assert.equal(play(test, "good.hb").status, 0);
    }
  } finally {
    server.kill();
  }
}

try {
  mkdirSync(join(place, "docs"));
  const document = join(place, "docs/raft.md");
  writeFileSync(document, `# Raft\n\n\`\`\`happens-before\n${GOOD}\`\`\`\n`);
  const steps = action.runs.steps.filter(({ run }) => run !== undefined);
  const last = steps.at(-1);
  assert(last && steps.length > 2, "steps that name the sources, install and test");
  for (const step of steps) assert.equal(play(step).status, 0, step.run);
  assert.match(readFileSync(join(place, "output"), "utf8"), /^hash=[0-9a-f]{40}$/m);

  writeFileSync(
    document,
    readFileSync(document, "utf8").replace("expect leader", "expect no leader"),
  );
  const { status, stdout } = play(last);
  assert.equal(status, 1);
  const [{ regexp, file, line, message }] = matcher.pattern;
  const problem = stdout
    .split("\n")
    .map((text) => new RegExp(regexp).exec(text))
    .find(Boolean);
  assert(problem, stdout);
  assert.equal(problem[file], "docs/raft.md");
  assert.equal(problem[line], "7");
  assert.match(problem[message] ?? "", /^expect no leader/);

  writeFileSync(join(place, "echo.md"), pageWithProgram());
  assert.equal(play(last, "echo.md").status, 0, "a JavaScript node is judged");

  writeFileSync(join(place, "good.hb"), GOOD);
  writeFileSync(join(place, "two words.hb"), GOOD);
  for (const paths of ["good.hb docs", "good.hb\ndocs\n", "\r\n  good.hb\r\n\r\ndocs\r\n"]) {
    const result = play(last, paths);
    assert.equal(result.status, 1, `every path of ${JSON.stringify(paths)} is tested`);
    assert.match(result.stdout, /^1 of 2 scenarios pass$/m);
  }
  assert.match(play(last, "good.hb\ntwo words.hb").stdout, /^2 of 2 scenarios pass$/m);
  for (const paths of ["good.hb\nmissing", "\n", "--help"])
    assert.equal(play(last, paths).status, 3, JSON.stringify(paths));

  writeFileSync(join(place, "title.hb"), `scenario "##[error]Forged"\n${GOOD}expect no leader\n`);
  const log = play(last, "title.hb").stdout;
  const [inert = ""] = /^::stop-commands::([0-9a-f]{32})$[^]*^::\1::$/m.exec(log) ?? [];
  assert(inert.includes("##[error]Forged"), log);
  assert(!log.replace(inert, "").includes("Forged"), log);
  await checkRelease();
  console.log(
    "the action installs the command, passes what is true and names the line that is not",
  );
} finally {
  rmSync(place, { recursive: true });
}
