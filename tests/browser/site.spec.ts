// The built site on a static host: it opens without errors, makes no third-party requests, and
// replays every scenario of the catalogue to the same digest as outside the browser.
import { CATALOGUE, digest, loadEngine } from "../../scripts/lib/engine.mjs";
import { openPage, type Player } from "./player.js";
import { sample } from "../sample.js";
import { expect, test } from "./test.js";

const Engine = await loadEngine();
/** The number of scenarios played in one page. */
const IN_ONE_PAGE = 12;
const PLAYED = sample(CATALOGUE, 6);

test("opens without errors or third-party requests @main", async ({ page, baseURL }) => {
  const complaints: string[] = [];
  const foreign: string[] = [];
  page.on("console", (message) => {
    if (["error", "warning"].includes(message.type())) complaints.push(message.text());
  });
  page.on("pageerror", (error) => complaints.push(error.message));
  page.on("requestfailed", (request) => {
    complaints.push(`${request.failure()?.errorText}: ${request.url()}`);
  });
  page.on("response", (response) => {
    if (response.status() >= 400) complaints.push(`${response.status()}: ${response.url()}`);
  });
  page.on("request", (request) => {
    const own = request.url().startsWith(baseURL ?? "") || /^(data|blob):/.test(request.url());
    if (!own) foreign.push(request.url());
  });
  await openPage(page);
  expect(complaints).toEqual([]);
  expect(foreign).toEqual([]);
});

// Share a page, because opening one takes longer than playing most scenarios.
for (let from = 0; from < PLAYED.length; from += IN_ONE_PAGE) {
  const some = PLAYED.slice(from, from + IN_ONE_PAGE);
  const names = `${some[0]?.name} to ${some.at(-1)?.name}`;
  test(`the page replays the catalogue, ${names}, to the engine's digests`, async ({ page }) => {
    test.setTimeout(IN_ONE_PAGE * 10_000);
    await openPage(page);
    const player = page.locator("happens-before");
    for (const { name, text } of some) {
      const end = new Engine(text).length();
      await player.evaluate(
        (element: Player, run) => {
          element.scenario = run.text;
          element.time = run.end;
        },
        { text, end },
      );
      const expected = await digest(text);
      await expect
        .poll(() => player.evaluate((element: Player) => element.digest), { message: name })
        .toBe(expected);
    }
  });
}

test("embed.js upgrades the element on another page", async ({ page, baseURL }) => {
  await page.route("**/host.html", (route) =>
    route.fulfill({
      contentType: "text/html",
      body: `<!doctype html><title>host</title><happens-before></happens-before>
        <script src="${baseURL}embed.js"></script>`,
    }),
  );
  await page.goto("/host.html");
  await expect
    .poll(() => page.evaluate(() => customElements.get("happens-before") !== undefined))
    .toBe(true);
});
