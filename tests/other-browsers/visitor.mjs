// Drives the page like a user, through any browser's driver, and counts the failures.
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";

/** The element, as an expression in the page. */
export const PLAYER = 'document.querySelector("happens-before")';
/** An expression that waits until the page has drawn its current state. */
export const PAINTED =
  "new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))";
const TIMEOUT_MS = 90_000;

/** Runs in the page: the visible elements that match, including those in shadow roots.
 * @param {string} selector @param {ParentNode} root @returns {Element[]} */
function visible(selector, root = document) {
  return [...root.querySelectorAll("*")].flatMap((element) => [
    ...(element.matches(selector) && element.checkVisibility() ? [element] : []),
    ...(element.shadowRoot ? visible(selector, element.shadowRoot) : []),
  ]);
}

/** Runs in the page: the centre of the first element with this name, once it is in view.
 * @param {HTMLElement[]} elements @param {string} name */
function centreOf(elements, name) {
  const element = elements.find((it) =>
    (it.ariaLabel ?? it.innerText).split("\n").some((line) => line.trim() === name),
  );
  element?.scrollIntoView({ block: "nearest", behavior: "instant" });
  const box = element?.getBoundingClientRect();
  return box && [box.x + box.width / 2, box.y + box.height / 2].map(Math.round);
}

/** An expression for the visible elements that match. @param {string} selector */
export const all = (selector) => `(${String(visible)})(${JSON.stringify(selector)})`;

/** An expression for whether one of them has this text. @param {string} selector @param {string} text */
export const shows = (selector, text) =>
  `${all(selector)}.some((it) => it.textContent.includes(${JSON.stringify(text)}))`;

export class Visitor {
  failures = 0;

  /** @param {import("./open.mjs").Browser} browser */
  constructor(browser) {
    this.browser = browser;
  }

  /** @param {boolean} holds @param {string} what */
  report(holds, what) {
    if (!holds) this.failures += 1;
    console.log(`${holds ? "ok   " : "WRONG"} ${what}`);
  }

  /** Waits until an expression is truthy, and returns its value.
   * @param {string} what @param {string} expression */
  async waitFor(what, expression) {
    const deadline = Date.now() + TIMEOUT_MS;
    let lastError = "";
    while (Date.now() < deadline) {
      // An expression may throw while the page loads.
      const value = await this.browser.evaluate(expression).catch((error) => {
        lastError = String(error);
      });
      if (value) return value;
      await sleep(100);
    }
    throw new Error(`Timed out: ${what}. ${lastError}`);
  }

  /** @param {string} what @param {string} expression */
  async expect(what, expression) {
    await this.waitFor(what, expression);
    this.report(true, what);
  }

  /** Loads a page from scratch, and waits for its run. @param {string} url */
  async open(url) {
    await this.browser.goto("about:blank");
    await this.browser.goto(url);
    await this.waitFor("the run loads", `${PLAYER}?.digest`);
  }

  /** Clicks the control with this name, once it has stopped moving. @param {string} name */
  async press(name) {
    const controls = all("button:enabled, a, [role=textbox]");
    const centre = `(${String(centreOf)})(${controls}, ${JSON.stringify(name)})`;
    const point = await this.waitFor(
      `there is a control "${name}"`,
      `(async () => {
        const before = ${centre};
        await ${PAINTED};
        return String(before) === String(${centre}) && before;
      })()`,
    );
    assert.ok(Array.isArray(point));
    await this.browser.click(Number(point[0]), Number(point[1]));
  }

  /** Plays a scenario up to a time, and reports whether it has this digest.
   * @param {string} what @param {{ text: string, timeUs: number, digest: string }} run */
  async expectDigest(what, { text, timeUs, digest }) {
    await this.browser.evaluate(`(
      window.playerError = "",
      ${PLAYER}.onerror = (event) => { window.playerError ||= event.detail.message; },
      ${PLAYER}.scenario = ${JSON.stringify(text)},
      ${PLAYER}.time = ${timeUs}
    )`);
    await this.expect(`${digest} ${what}`, `${PLAYER}.digest === "${digest}"`).catch(async () => {
      const found = String(await this.browser.evaluate(`${PLAYER}.digest`));
      const error = String(await this.browser.evaluate("window.playerError"));
      this.report(false, `${what}: the digest is "${found}" instead of "${digest}". ${error}`);
    });
  }
}
