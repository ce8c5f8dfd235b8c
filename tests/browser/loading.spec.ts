// The page before its engine has loaded, when it cannot be loaded, and when it panics.
import { deflateRawSync } from "node:zlib";
import type { Page, Route } from "@playwright/test";
import { CATALOGUE } from "../../scripts/lib/engine.mjs";
import { idle, openPage, type Player, variants } from "./player.js";
import { expect, test } from "./test.js";

interface Inside extends Player {
  show(mode: "stage" | "space-time"): void;
}

const ENGINE = /happens_before_bg.*\.wasm\.gz$/;
const ANY_ENGINE = /_bg.*\.wasm\.gz$/;
const HERO = CATALOGUE.find(({ hero }) => hero)?.text ?? "";

const playerOf = (page: Page) => page.locator("happens-before");
const scenarioOf = (page: Page) => playerOf(page).evaluate((player: Player) => player.scenario);

/** Opens the page with the engine's download blocked, and returns a function that unblocks it. */
async function openWithoutEngine(page: Page, address = "./") {
  const held: Route[] = [];
  await page.route(ENGINE, (route) => void held.push(route));
  await page.goto(address, { waitUntil: "domcontentloaded" });
  await expect.poll(() => held.length).toBe(1);
  await expect.poll(() => scenarioOf(page)).not.toBe("");
  return () => held[0]?.continue();
}

test("the poster is shown, and commands wait in order, until the engine has loaded", async ({
  page,
}) => {
  const release = await openWithoutEngine(page);
  await expect(page.locator(".still-picture.wide svg").first()).toBeVisible();
  await playerOf(page).evaluate((player: Player) => {
    player.pause();
    player.time = 600_000;
    player.apply("crash n2");
  });
  expect(await scenarioOf(page)).toContain('scenario "One bank, five servers"');
  await release();
  await expect.poll(() => scenarioOf(page)).toContain("at 601ms crash n2\n");
  await expect(page.locator(".still-picture.wide")).toBeHidden();
});

test("the page fetches one engine once, also for another scenario and for workers @long", async ({
  page,
}) => {
  const modules: string[] = [];
  page.on("request", (request) => {
    if (request.url().endsWith(".wasm.gz")) modules.push(request.url());
  });
  await openPage(page);
  await page.evaluate(() => (location.hash = "#forgotten-vote"));
  await expect.poll(() => scenarioOf(page)).toContain("with bug forget-vote");
  const worker = page.waitForEvent("worker");
  await page.keyboard.press("Control+k");
  await page.getByRole("combobox", { name: "Command" }).fill("find a seed");
  await page.keyboard.press("Enter");
  await page
    .getByRole("dialog")
    .getByRole("button", { name: /^Search/ })
    .click();
  await worker;
  expect(modules).toEqual([expect.stringMatching(ENGINE)]);
});

test("the engine loads even if the server sends the wrong content type @long", async ({ page }) => {
  await page.route(ENGINE, async (route) =>
    route.fulfill({ response: await route.fetch(), contentType: "application/octet-stream" }),
  );
  await openPage(page);
  await expect(page.getByRole("button", { name: /\bn1, / })).toBeVisible();
});

test("a play command given during loading survives the warning about a different digest @long", async ({
  page,
}) => {
  const text = deflateRawSync(HERO).toString("base64url");
  const link = `./#1=${text}&t=800000&d=0123456789abcdef&v=0.0.1&w=${"0".repeat(32)}`;
  const release = await openWithoutEngine(page, link);
  await playerOf(page).evaluate((player: Player) => player.play());
  await release();
  await page.getByRole("button", { name: "Play it anyway" }).click();
  await expect(page.getByRole("button", { name: "Pause", exact: true })).toBeVisible();
});

test("the view that was requested last is shown, even if another finishes loading later @long", async ({
  page,
}) => {
  const release = await openWithoutEngine(page);
  await playerOf(page).evaluate((player: Inside) => {
    player.show("space-time");
    player.show("stage");
  });
  await release();
  await expect(page.getByRole("button", { name: /\bn1, / })).toBeVisible();
  await idle(page);
  await expect(page.locator(".ring")).toBeVisible();
});

for (const retry of variants(["button", "address"]))
  test(`a failed download of the engine is tried again by the ${retry}`, async ({ page }) => {
    await page.route(ANY_ENGINE, (route) => route.abort());
    await page.goto("./#payment");
    await expect(page.getByText("The engine could not be downloaded")).toBeVisible();
    await expect.poll(() => scenarioOf(page)).toContain("protocol rpc");
    await page.unroute(ANY_ENGINE);
    if (retry === "button") await page.getByRole("button", { name: "Try again" }).click();
    else await page.evaluate(() => (location.hash = "#forgotten-vote"));
    await expect(page.getByRole("button", { name: /\bn1, / })).toBeVisible();
  });

test("a panic shows its message and location, and the scenario is kept", async ({ page }) => {
  await openPage(page);
  await playerOf(page).evaluate((player: Player) => player.apply("crash n2"));
  const scenario = await scenarioOf(page);
  expect(scenario).toContain("crash n2");
  // The engine panics if it has to pick a seed and gets no random numbers.
  await page.evaluate(() => {
    crypto.getRandomValues = () => {
      throw new Error("no entropy");
    };
  });
  await page.keyboard.press("Control+k");
  await page.getByRole("combobox", { name: "Command" }).fill("another seed");
  await page.keyboard.press("Enter");
  const message = /the system provides no random numbers.*wasm\/\S*src\/lib\.rs:\d+/;
  await expect(page.getByText(message).first()).toBeVisible();
  expect(await scenarioOf(page)).toBe(scenario);
  await page.locator(".actions .button.filled").click();
  await expect(page.getByText(message)).toHaveCount(0);
  expect(await playerOf(page).evaluate((player: Player) => player.digest)).toMatch(/^\w{16}$/);
  expect(await scenarioOf(page)).toBe(scenario);
});
