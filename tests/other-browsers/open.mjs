// Runs a test of the built site in the browser that the command line names. After the part's set-up,
// each test in this folder also runs alone, as in `node tests/other-browsers/paths.mjs webkit`.
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../../scripts/lib/stages.mjs";
import { startFirefox } from "./firefox.mjs";
import { startWebKit } from "./webkit.mjs";
import { PAINTED, Visitor } from "./visitor.mjs";

export { SITE } from "../../scripts/lib/site-url.mjs";

/**
 * What the tests need from a browser's driver.
 * @typedef {object} Browser
 * @property {string} version
 * @property {(url: string) => Promise<unknown>} goto
 * @property {() => Promise<unknown>} reload
 * @property {(expression: string) => Promise<unknown>} evaluate
 * @property {(x: number, y: number) => Promise<void>} click
 * @property {(text: string) => Promise<void>} type
 * @property {(press: () => Promise<void>, path: string) => Promise<void>} chooseFile `press` opens the chooser.
 * @property {() => Promise<Uint8Array>} screenshot
 * @property {() => Promise<void>} close
 */

/** Runs the tests one after another, and ends the process with their result.
 * @param {Record<string, (visitor: Visitor) => Promise<void>>} tests */
export async function runTests(tests) {
  const name = process.argv[2];
  if (name !== "firefox" && name !== "webkit")
    throw new Error("Name a browser: firefox or webkit.");
  await import("../../scripts/test/serve.mjs");
  const browser = await (name === "firefox" ? startFirefox() : startWebKit());
  const visitor = new Visitor(browser);
  const folder = join(ROOT, "test-results", name);
  mkdirSync(folder, { recursive: true });
  try {
    for (const [title, test] of Object.entries(tests)) {
      console.log(`\n${title} in ${browser.version}`);
      await test(visitor).catch((error) => visitor.report(false, String(error)));
      await browser.evaluate(PAINTED);
      writeFileSync(join(folder, `${title}.png`), await browser.screenshot());
    }
  } finally {
    await browser.close();
  }
  console.log(`\n${visitor.failures} failed. Each test's last screen is in ${folder}.`);
  process.exit(visitor.failures === 0 ? 0 : 1);
}
