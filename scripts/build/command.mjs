// Builds the native command for this machine into bin/PLATFORM/, with its licence notices. The npm
// and Python packages take both from there. `node scripts/build/command.mjs [RUST_TARGET]` builds
// only that, fully optimised, for a release.
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Failure, ROOT, run, runAsync, runStages } from "../lib/stages.mjs";
import { TOOLCHAIN } from "../lib/setup.mjs";
import { commandLicences, LICENCES } from "./licences.mjs";
import { QUICKJS } from "./steps.mjs";
import { TARGET_DIR } from "./wasm-build.mjs";

const NAME = process.platform === "win32" ? "happens-before.exe" : "happens-before";
const FOLDER = join(ROOT, "bin", `${process.platform}-${process.arch}`);
/** Where the built command is. */
export const COMMAND = join(FOLDER, NAME);

/** Rust's programs for Windows would otherwise need the Visual C++ runtime to be installed. */
const STATIC_RUNTIME = {
  CARGO_TARGET_X86_64_PC_WINDOWS_MSVC_RUSTFLAGS: "-C target-feature=+crt-static",
};

function checkRuntime() {
  if (process.platform !== "win32") return;
  const library = /vcruntime\w*\.dll/i.exec(readFileSync(COMMAND, "latin1"))?.[0];
  if (library) throw new Failure(`${COMMAND} needs ${library}. Is RUSTFLAGS set? Unset it.`);
}

/** Needs the stages `QUICKJS`.
 * @param {"quick" | "release"} profile
 * @param {string} [target] Another target for the same platform, such as a static one. */
export async function buildCommand(profile, target) {
  if (target) run("rustup", ["target", "add", target]);
  const how = ["--locked", "--profile", profile, ...(target ? ["--target", target] : [])];
  // The compiler of users' programs takes minutes to build, so an install from source leaves it out.
  const features = profile === "release" ? ["jit"] : [];
  const enabled = features.flatMap((name) => ["--features", name]);
  const args = ["build", "--package", "happens-before-cli", ...how, ...enabled];
  await runAsync("cargo", args, { env: STATIC_RUNTIME });
  mkdirSync(FOLDER, { recursive: true });
  copyFileSync(join(TARGET_DIR, target ?? "", profile, NAME), COMMAND);
  writeFileSync(join(FOLDER, LICENCES), commandLicences(target, features));
}

if (import.meta.main) {
  const build = () => buildCommand("release", process.argv[2]);
  await runStages([
    TOOLCHAIN,
    ...QUICKJS,
    { name: "command", run: build },
    { name: "runtime of the command", run: checkRuntime, check: true },
  ]);
}
