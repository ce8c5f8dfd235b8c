// The native command, as `cargo test` has built it. `cargo run` would compile part of it again,
// because the tests' dependencies switch on more features.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { TARGET_DIR } from "../../scripts/build/wasm-build.mjs";

const extension = process.platform === "win32" ? ".exe" : "";
export const COMMAND = join(TARGET_DIR, "debug", `happens-before${extension}`);

if (!existsSync(COMMAND))
  throw new Error(`${COMMAND} is missing. Build it with: cargo test --no-run`);
