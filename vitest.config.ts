// Unit tests under Node: beside the page's code, and what crosses into the wasm module.
import { defineConfig } from "vitest/config";
import { addressConstants } from "./scripts/lib/addresses.mjs";
import { texts } from "./scripts/build/texts.mjs";

export default defineConfig({
  define: addressConstants(),
  plugins: [texts()],
  test: { include: ["web/**/*.test.ts", "tests/node/**/*.test.ts"], testTimeout: 60_000 },
});
