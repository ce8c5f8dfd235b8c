// The everyday jobs of the page in Chromium, from the user's action to its result on the screen.
import { launchChromium } from "../../lib/chromium.mjs";
import { SITE } from "../../lib/site-url.mjs";
import { design, diagram, history, longRun, slider } from "./inputs.mjs";

/** @typedef {import("./job.mjs").Job} Job */

const WAIT_MAX_MS = 600_000;

export async function* pageJobs() {
  await import("../../test/serve.mjs");
  const { loadEngine } = await import("../../lib/engine.mjs");
  const Engine = await loadEngine();
  await using browser = await launchChromium();
  const page = await browser.newPage({ serviceWorkers: "block" });
  page.setDefaultTimeout(WAIT_MAX_MS);
  const player = page.locator("happens-before");
  /** @param {string} name */
  const button = (name) => page.getByRole("button", { name, exact: true });
  const hasRun = () =>
    page.waitForFunction(() =>
      Reflect.get(document.querySelector("happens-before") ?? {}, "digest"),
    );

  /** @param {() => Promise<unknown>} act */
  async function seconds(act) {
    const begun = performance.now();
    await act();
    await page.evaluate(() => new Promise(requestAnimationFrame));
    return (performance.now() - begun) / 1000;
  }

  /** Opens the playground, paused. @param {string} [text] */
  async function open(text) {
    await page.goto("about:blank");
    await page.goto(`${SITE}#leader-dies`);
    await hasRun();
    await player.evaluate(async (/** @type {any} */ element, scenario) => {
      if (scenario !== undefined) element.scenario = scenario;
      element.pause();
      await new Promise((resolve) => element.whenOpen(resolve));
    }, text);
    await page.waitForLoadState("networkidle");
  }

  /** Opens a page that has only this block. @param {string} text */
  async function openBlock(text) {
    const body = `<!doctype html>${Engine.block(text, "", "")}<script src="embed.js"></script>`;
    await page.route("**/host.html", (route) =>
      route.fulfill({ contentType: "text/html; charset=utf-8", body }),
    );
    await page.goto(`${SITE}host.html`);
  }

  /** @type {Job} */
  const seek = async (size) => {
    await open(longRun(size));
    return seconds(async () => {
      await player.evaluate((element, us) => Reflect.set(element, "time", us), 60e6 * size);
      await page.waitForFunction(() =>
        Reflect.get(document.querySelector("happens-before") ?? {}, "ended"),
      );
    });
  };

  /** @type {Job} */
  const check = async (size) => {
    await open();
    const file = await page.evaluateHandle((text) => {
      const carried = new DataTransfer();
      carried.items.add(new File([text], "history.edn"));
      return carried;
    }, history(size));
    return seconds(async () => {
      await player.dispatchEvent("drop", { dataTransfer: file });
      await page.locator("happens-before-history .big", { hasText: /^Linearizable/ }).waitFor();
    });
  };

  /** @param {string} question @returns {Job} */
  const ask = (question) => async (size) => {
    await open(design(size));
    await button("More").click();
    const entry = page.getByRole("menuitem", { name: question });
    await page.getByRole("menu").waitFor();
    for (const submenu of await page.getByRole("menu").locator("[aria-haspopup]").all()) {
      await submenu.click();
      if ((await entry.count()) > 0) break;
      await page.getByRole("menuitem", { name: "‹ Back" }).click();
    }
    return seconds(async () => {
      await entry.click();
      await page.locator("dialog.inquiry progress").waitFor();
      await page.locator("dialog.inquiry progress").waitFor({ state: "hidden" });
    });
  };

  /** @type {Job} */
  const step = async (size) => {
    await openBlock(diagram(size));
    await button("Next step").click();
    return seconds(async () => {
      await page.keyboard.press("ArrowRight");
      await page.locator(".written-count", { hasText: "Step 2 of" }).waitFor();
    });
  };

  /** @type {Job} */
  const slide = async (size) => {
    await openBlock(slider(size));
    await hasRun();
    return seconds(async () => {
      await page.getByRole("slider", { name: "The leader crashes" }).press("Home");
      await page.locator(".stretches span").nth(1).waitFor();
    });
  };

  yield* Object.entries({
    "Go to the end of 60 s of Raft under chaos": seek,
    "Check a history of 10,000 operations": check,
    "Step through a diagram of 40 arrows": step,
    "Show the track of a slider of 10 steps": slide,
    "Find the bottleneck of a design": ask("Find the bottleneck"),
    "Find its failures": ask("Find a failure"),
    "Find its capacity": ask("Find the capacity"),
  });
}
