// The built page in the system's Firefox. Playwright brings a Firefox of its own that not every system
// can load: this drives the one that is there by WebDriver BiDi.
import { spawn } from "node:child_process";
import { launch } from "puppeteer-core";
import { findFirefox } from "../../scripts/lib/firefox.mjs";

export { SITE } from "../../scripts/lib/site-url.mjs";
/** The element, as an expression of the page's. */
export const PLAYER = 'document.querySelector("happens-before")';

/** Gives a page to `drive`, which says how much went wrong; the exit code.
 * @param {(page: import("puppeteer-core").Page) => Promise<number>} drive */
export async function inFirefox(drive) {
  const executablePath = findFirefox();
  if (!executablePath) {
    console.error("no Firefox here; your system's package will do, or FIREFOX=/path/to/it");
    return 1;
  }
  const server = spawn(process.execPath, ["scripts/test/serve.mjs"], {
    cwd: new URL("../../", import.meta.url),
  });
  const browser = await launch({ browser: "firefox", executablePath, headless: true });
  try {
    console.log(await browser.version());
    return (await drive(await browser.newPage())) === 0 ? 0 : 1;
  } finally {
    await browser.close();
    server.kill();
  }
}
