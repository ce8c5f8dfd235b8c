// Tests the GitHub Action without GitHub, by running its steps in order on a small repository:
// first with passing documentation, and then with failing documentation.
import { strict as assert } from "node:assert";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ROOT } from "../scripts/lib/stages.mjs";
import { pageWithProgram } from "./own-node.mjs";

/** @typedef {{ run?: string, uses?: string, env?: Record<string, string>, "working-directory"?: string }} Step */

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
  const values = { "github.action_path": ROOT, "inputs.paths": paths };
  return text.replaceAll(/\$\{\{ *(.+?) *\}\}/g, (_, name) => {
    const value = Object.entries(values).find(([known]) => known === name)?.[1];
    assert(value !== undefined, `nothing is known of ${name}`);
    return value;
  });
}

/** @param {Step} step @param {string} [paths] */
function play({ run = "", env = {}, "working-directory": folder = place }, paths) {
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
      },
    },
  );
  return { status, stdout };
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
  console.log(
    "the action installs the command, passes what is true and names the line that is not",
  );
} finally {
  rmSync(place, { recursive: true });
}
