// Builds the native command for this machine into bin/PLATFORM/, where the npm and Python packages
// take it from. `node scripts/build/command.mjs [RUST_TARGET]` builds only that.
import { copyFileSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { ROOT, run, runStages } from "../lib/stages.mjs";
import { SETUP } from "../lib/setup.mjs";
import { TARGET_DIR } from "./wasm-build.mjs";

const NAME = process.platform === "win32" ? "happens-before.exe" : "happens-before";

/** @param {string} [target] Another target for the same platform, such as a static one. */
export function buildCommand(target) {
  if (target) run("rustup", ["target", "add", target]);
  const how = ["--locked", "--release", ...(target ? ["--target", target] : [])];
  run("cargo", ["build", "--package", "happens-before-cli", ...how]);
  const folder = join(ROOT, "bin", `${process.platform}-${process.arch}`);
  mkdirSync(folder, { recursive: true });
  copyFileSync(join(TARGET_DIR, target ?? "", "release", NAME), join(folder, NAME));
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [toolchain] = SETUP;
  await runStages([toolchain, { name: "command", run: () => buildCommand(process.argv[2]) }]);
}
