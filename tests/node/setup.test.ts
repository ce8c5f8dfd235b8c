// The set-up, as `npm start` runs it.
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";

test("the user's allow-scripts does not reach npm ci, which would refuse it", () => {
  const folder = mkdtempSync(join(tmpdir(), "setup-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, "node_modules"));
  writeFileSync(join(folder, "package-lock.json"), "{}");
  const npm = join(folder, "npm.mjs");
  writeFileSync(npm, "console.log(Object.keys(process.env).join(' '))");

  const install = `import { packagesOf } from "./scripts/lib/setup.mjs";
    await packagesOf("packages", process.argv[1], "sample").run();`;
  const settings = { npm_config_allow_scripts: "esbuild", npm_config_fund: "false" };
  const { stdout } = spawnSync(process.execPath, ["--input-type=module", "-e", install, folder], {
    env: { ...process.env, ...settings, npm_execpath: npm },
    encoding: "utf8",
  });
  expect(stdout).toContain("npm_config_fund");
  expect(stdout).not.toContain("npm_config_allow_scripts");
});
