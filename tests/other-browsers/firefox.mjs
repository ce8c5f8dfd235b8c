// Drives the system's Firefox by WebDriver BiDi. Playwright needs a Firefox of its own, which not
// every system can download.
import { launch } from "puppeteer-core";
import { findFirefox } from "../../scripts/lib/other-browsers.mjs";

/** @returns {Promise<import("./open.mjs").Browser>} */
export async function startFirefox() {
  const executablePath = findFirefox();
  if (!executablePath) throw new Error("Firefox is missing. Run: npm run test:all -- firefox");
  const browser = await launch({ browser: "firefox", executablePath, headless: true });
  const page = await browser.newPage();
  await page.setViewport({ width: 1280, height: 800 });
  return {
    version: await browser.version(),
    goto: (url) => page.goto(url),
    reload: () => page.reload(),
    evaluate: (expression) => page.evaluate(expression),
    click: (x, y) => page.mouse.click(x, y),
    type: (text) => page.keyboard.type(text),
    async chooseFile(press, path) {
      const [chooser] = await Promise.all([page.waitForFileChooser(), press()]);
      await chooser.accept([path]);
    },
    screenshot: () => page.screenshot(),
    close: () => browser.close(),
  };
}
