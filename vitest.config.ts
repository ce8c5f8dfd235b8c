// Unit tests under Node: beside the page's code, and what crosses into the wasm module.
import { globSync, readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { defineConfig, type Plugin } from "vitest/config";
import { addressConstants } from "./scripts/lib/addresses.mjs";
import { texts } from "./scripts/build/texts.mjs";

/** Under Node a wasm module is read from a file URL, but Vite would give its path on a server. */
const wasmFileUrls: Plugin = {
  name: "wasm-file-urls",
  enforce: "pre",
  load(id) {
    if (!id.endsWith(".wasm?url")) return undefined;
    return `export default ${JSON.stringify(pathToFileURL(id.replace("?url", "")).href)};`;
  },
};

const FILES = globSync("{web,tests/node}/**/*.test.ts").map((path) => path.replaceAll("\\", "/"));
const filesWith = (pattern: RegExp) =>
  FILES.filter((file) => pattern.test(readFileSync(file, "utf8")));

/** These compare the engine with the native command, which `cargo test` must have built. */
const WITH_COMMAND = filesWith(/from "\.\/command\.js"/);
/** These replace modules, globals or timers, so each needs a process of its own. */
const WITH_MOCKS = filesWith(/\bvi\s*\./).filter((file) => !WITH_COMMAND.includes(file));
/** Plays every scenario, which has a line of its own in the table of results. */
const SCENARIOS = "tests/node/scenarios.test.ts";

export default defineConfig({
  define: addressConstants(),
  plugins: [texts(), wasmFileUrls],
  test: {
    // Only a test that hangs should meet these, however busy the machine is.
    testTimeout: 300_000,
    hookTimeout: 300_000,
    // Vitest would leave one of two cores idle.
    maxWorkers: "100%",
    projects: [
      {
        extends: true,
        test: {
          name: "plain",
          include: ["web/**/*.test.ts", "tests/node/**/*.test.ts"],
          exclude: [SCENARIOS, ...WITH_COMMAND, ...WITH_MOCKS],
          isolate: false,
          setupFiles: "tests/node/fresh-modules.ts",
        },
      },
      { extends: true, test: { name: "scenarios", include: [SCENARIOS] } },
      { extends: true, test: { name: "mocks", include: WITH_MOCKS } },
      { extends: true, test: { name: "command", include: WITH_COMMAND } },
    ],
  },
});
