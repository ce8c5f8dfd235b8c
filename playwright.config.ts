// Browser tests, against the built site as a stranger would host it: a plain file server, some
// way below its root.
import { defineConfig } from "@playwright/test";
import { SITE } from "./scripts/lib/site-url.mjs";
import { findChromium } from "./scripts/lib/chromium.mjs";

const chromium = await findChromium();

export default defineConfig({
  // The documentation is built, and tested, apart from the page.
  testDir: process.env["HAPPENS_BEFORE_TESTS"] ?? "tests/browser",
  // What takes longest belongs to `npm run test:all`.
  ...(process.env["HAPPENS_BEFORE_ALL"] === undefined ? { grepInvert: /@long/ } : {}),
  forbidOnly: true,
  fullyParallel: true,
  workers: 2,
  reporter: [["list"], ["json", { outputFile: "test-results/results.json" }]],
  // Only a test that hangs should meet these, however busy the machine is.
  timeout: 180_000,
  expect: { timeout: 20_000 },
  use: {
    baseURL: SITE,
    viewport: { width: 1280, height: 800 },
    // Else every page would fetch the whole site; the test of it says otherwise.
    serviceWorkers: "block",
    // A trace of each test costs half of its time: `--trace on` when one fails.
    trace: "off",
    launchOptions: {
      ...(chromium ? { executablePath: chromium } : {}),
      args: [
        "--no-sandbox",
        "--disable-gpu",
        "--disable-quic",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
        // The pages of one context share a renderer process: see tests/browser/test.ts.
        "--process-per-site",
        // Validate only the engine's functions that run, and keep scripts compiled between pages.
        "--js-flags=--wasm-lazy-validation --no-flush-bytecode",
      ],
    },
  },
  webServer: { command: "node scripts/test/serve.mjs", url: SITE },
});
