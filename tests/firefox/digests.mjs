// The page in Firefox replays every scenario of the catalogue to its pinned digest.
// `npm run test:all` runs it; by hand `node tests/firefox/digests.mjs` after `npm run build`.
import { CATALOGUE, PINNED_DIGESTS } from "../../scripts/lib/engine.mjs";
import { inFirefox, PLAYER, SITE } from "./open.mjs";

/** How far a text without an end is played: virtual µs. */
const HORIZON_US = 10_000_000;

/** When a text ends, virtual µs.
 * @param {string} text */
function endOf(text) {
  const [, number, unit] = /^end ([\d.]+)(us|ms|s)\b/m.exec(text) ?? [];
  if (number === undefined) return HORIZON_US;
  return Math.round(Number(number) * (unit === "s" ? 1_000_000 : unit === "ms" ? 1_000 : 1));
}

/**
 * Plays a text in the page to its end, and waits until the digest there is the expected one; what
 * it is in the end.
 * @param {import("puppeteer-core").Page} page @param {string} text @param {string} expected
 */
async function replay(page, text, expected) {
  await page.evaluate(
    `${PLAYER}.scenario = ${JSON.stringify(text)}; ${PLAYER}.time = ${endOf(text)};`,
  );
  const options = { polling: 100, timeout: 15_000 };
  await page
    .waitForFunction(`${PLAYER}.digest === ${JSON.stringify(expected)}`, options)
    .catch(() => undefined);
  return String(await page.evaluate(`${PLAYER}.digest`));
}

process.exitCode = await inFirefox(async (page) => {
  let wrong = 0;
  // One visit plays them all: each new one would compile the engines again.
  await page.goto(SITE);
  await page.waitForFunction(`${PLAYER}?.digest`);
  for (const { name, text } of CATALOGUE) {
    const expected = PINNED_DIGESTS.get(name) ?? "none";
    const digest = await replay(page, text, expected);
    wrong += digest === expected ? 0 : 1;
    console.log(`${digest === expected ? "ok    " : "WRONG "} ${name} ${digest}`);
    if (digest !== expected) console.log(`       expected ${expected}`);
  }
  return wrong;
});
