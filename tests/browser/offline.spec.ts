// The site with its service worker: what a visit saves, what happens without a network, and updates.
// The choice of files and its failure paths have unit tests in web/site/offline/.
import { expect, test as base } from "@playwright/test";
import type { Page } from "@playwright/test";
import { ADDRESSES, expectStyled } from "./addresses.js";
import { Host } from "./host-of-builds.js";
import { titleLink, openPage } from "./player.js";
import type { Player } from "./player.js";

interface Manifest {
  icons: { src: string; sizes: string; type: string }[];
  start_url: string;
}

const test = base.extend<{ host: Host }>({
  host: async ({ context }, use) => {
    const host = await Host.start(context);
    await use(host);
    host.stop();
  },
});

test.use({ serviceWorkers: "allow", reducedMotion: "reduce" });

/** Saving some hundred files takes a while on a busy machine. */
const SAVING = { timeout: 120_000 };

const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name });
const notice = (page: Page) => page.getByRole("complementary", { name: "Site status" });
const player = (page: Page) => page.locator("happens-before");
const scenarioOf = (page: Page) => player(page).evaluate((it: Player) => it.scenario);
const buildOf = (page: Page) => page.locator("meta[name=build]").getAttribute("content");
const cacheNames = (page: Page) => page.evaluate(() => caches.keys());
const goTo = (page: Page, hash: string) => page.evaluate((it) => (location.hash = it), hash);
const returnToTab = (page: Page) =>
  page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));

const expectSaved = (page: Page, name: RegExp) =>
  expect
    .poll(
      () =>
        page.evaluate(async () => {
          const opened = await Promise.all((await caches.keys()).map((it) => caches.open(it)));
          const keys = await Promise.all(opened.map((cache) => cache.keys()));
          return keys.flat().map(({ url }) => url);
        }),
      SAVING,
    )
    .toContainEqual(expect.stringMatching(name));

const saveData = (page: Page) =>
  page.context().addInitScript(() => {
    Object.defineProperty(navigator, "connection", { value: { saveData: true } });
  });

/** Opens the page that offers to save everything, and waits until the worker is in control. */
async function openOffer(page: Page, site: string): Promise<void> {
  await page.goto(`${site}#about/offline`);
  await expect(button(page, /^Save everything \(\d+\.\d MB to download\)$/)).toBeVisible(SAVING);
}

test("a first visit saves Raft and the full engine, and says what is not saved", async ({
  page,
  host,
}) => {
  await openPage(page, host.site);
  for (const name of [/full_engine_bg/, /full_engine-/, /catalogue-/])
    await expectSaved(page, name);
  expect(host.sent.filter((path) => /stills|nodes_engine_bg|one-file/.test(path))).toEqual([]);
  expect(host.sent).toEqual([...new Set(host.sent)]);

  await host.setOffline(page, true);
  await page.goto("about:blank");
  await openPage(page, `${host.site}?from=mail`);
  await expect(notice(page)).toHaveCount(0);
  await goTo(page, "#work-queue");
  await expect(titleLink(page)).toContainText("queue");
  await expect.poll(() => player(page).evaluate((it: Player) => it.digest)).toHaveLength(16);

  await goTo(page, "#own-node");
  await expect(notice(page)).toContainText("has not been saved in this browser");
  await host.setOffline(page, false);
  await expect(page.getByRole("textbox", { name: "The node's JavaScript" })).toBeVisible();
  await expect(notice(page)).toHaveCount(0);
});

test("a lab's stage that has been opened works offline, and so does every other page @long", async ({
  page,
  host,
}) => {
  await openPage(page, `${host.site}#course/raft-lab-store/2`);
  await expectSaved(page, /quickjs.*wasm\.gz/);
  await goTo(page, "#about/offline");
  await page.evaluate(
    () =>
      new Promise((resolve) => {
        navigator.serviceWorker.addEventListener(
          "message",
          ({ data }) => data.status?.isSaving === false && resolve(0),
        );
        document.dispatchEvent(new Event("visibilitychange"));
      }),
  );
  await host.setOffline(page, true);
  await page.goto("about:blank");
  await openPage(page, `${host.site}#course/raft-lab-store/2`);
  await page.getByRole("tab", { name: "Code" }).click();
  await button(page, "Library").click();
  await expect(page.getByRole("dialog")).toContainText("retryRPC");
  await page.keyboard.press("Escape");
  await button(page, "Test all seeds").click();
  await expect(page.getByRole("region", { name: "Verdict" })).toContainText("Seed 1", SAVING);
  for (const address of ADDRESSES) {
    await page.goto("about:blank");
    await page.goto(host.site + address);
    await expectStyled(page, address);
    await expect(notice(page)).toHaveCount(0);
  }
});

test("a lesson's own page works offline after one visit", async ({ page, host }) => {
  await page.goto(`${host.site}lessons/sagas.html`);
  await expectSaved(page, /lessons\/sagas\.html/);
  expect(host.sent.filter((path) => path.includes("full_engine"))).toEqual([]);
  await host.setOffline(page, true);
  await page.reload();
  await expect(page.getByRole("heading", { level: 1 })).toContainText("Sagas");
});

test("an update has a button on every page, and loses no work in any tab", async ({
  page,
  context,
  host,
}) => {
  await saveData(page);
  const other = await context.newPage();
  await openOffer(other, host.site);
  await openPage(page, host.site);
  await player(page).evaluate((it: Player) => it.apply("crash n5"));
  await expect(page).toHaveURL(/#1=/);
  const edited = await scenarioOf(page);
  const first = await buildOf(page);

  const second = host.deploy();
  await goTo(other, "#teachers");
  await expect(notice(other)).toContainText("opens only in the new version", SAVING);
  await expect(notice(page)).toContainText("A new version is ready");
  await button(page, "Update now").click();
  await expect.poll(() => buildOf(page)).toBe(second);
  await expect.poll(() => scenarioOf(page)).toBe(edited);
  await expect(notice(page)).toHaveCount(0);

  expect(await buildOf(other)).toBe(first);
  expect(await cacheNames(other)).toHaveLength(2);
  await button(other, "Update now").click();
  await expect(button(other, /^Choose/)).toBeVisible();
  await expect.poll(() => cacheNames(other)).toEqual([expect.stringContaining(second)]);
  expect(host.sent.filter((path) => path.includes("full_engine"))).toEqual([]);
});

test("an update asks before it discards a draft @long", async ({ page, context, host }) => {
  await saveData(page);
  await openOffer(page, host.site);
  await page.goto("about:blank");
  await openPage(page, host.site);
  await player(page).evaluate((it: Player) => (it.scenario = `${it.scenario}\nnonsense`));
  await page.locator(".editor .cm-content").pressSequentially("mine ");
  const second = host.deploy();
  await returnToTab(page);
  await button(page, "Update now").click(SAVING);
  await expect(notice(page)).toContainText("would discard the draft in the scenario editor");
  const opened = context.waitForEvent("page");
  await page.getByRole("link", { name: "Open a new tab" }).click();
  expect(await buildOf(await opened)).toBe(second);
  await expect(page.locator(".editor")).toContainText("mine");
});

test("saving everything survives a full quota, a lost connection and an update @long", async ({
  page,
  context,
  host,
}) => {
  await openOffer(page, host.site);
  await expectSaved(page, /full_engine_bg/);
  const status = page.locator(".about").getByRole("status");
  const cdp = await context.newCDPSession(page);
  const { origin } = new URL(host.site);
  const { usage } = await cdp.send("Storage.getUsageAndQuota", { origin });
  await cdp.send("Storage.overrideQuotaForOrigin", { origin, quotaSize: usage + 1_000_000 });
  await button(page, /^Save everything/).click();
  await expect(status).toContainText("no storage left", SAVING);

  await cdp.send("Storage.overrideQuotaForOrigin", { origin });
  await host.setOffline(page, true);
  await button(page, "Try again").click();
  await expect(status).toContainText("The connection was lost", SAVING);
  await host.setOffline(page, false);
  await expect(status).toContainText("The whole site is saved", SAVING);

  host.sent = [];
  const second = host.deploy();
  await returnToTab(page);
  await expect(notice(page)).toContainText("A new version", SAVING);
  expect(host.sent.filter((path) => /\.(gz|svg)$/.test(path))).toEqual([]);
  await host.setOffline(page, true);
  await page.reload();
  expect(await buildOf(page)).toBe(second);
  await expect(status).toContainText("The whole site is saved");
  await expectWholeSite(page, host.site);

  await page.goto(`${host.site}#about/offline`);
  await button(page, "Remove the saved files").click();
  await expect(button(page, /^Save everything \([1-9]/)).toBeVisible(SAVING);
});

/** Opens parts that no test has visited before. */
async function expectWholeSite(page: Page, site: string): Promise<void> {
  await page.goto(`${site}#scenarios`);
  const picture = page.locator(".card img").first();
  await expect
    .poll(() => picture.evaluate((image: HTMLImageElement) => image.naturalWidth))
    .toBeGreaterThan(0);
  await page.goto("about:blank");
  await openPage(page, `${site}#own-node`);
  await expect(notice(page)).toHaveCount(0);
  await page.goto(`${site}simplifications/kafka.html`);
  await expect(page.getByRole("table")).toContainText("This model");
}

test("a site below another keeps its own files, and embedding gets the newest build @long", async ({
  page,
  host,
}) => {
  await saveData(page);
  await openOffer(page, host.site);
  await openOffer(page, `${host.site}below/`);
  await expectSaved(page, /below\/assets\/about-.*js/);
  await host.setOffline(page, true);
  for (const site of [host.site, `${host.site}below/`]) await openOffer(page, site);

  await host.setOffline(page, false);
  await page.goto("about:blank");
  const second = host.deploy();
  for (const path of ["docs/", "embed.html#text=protocol%20raft%0Aend%201s"]) {
    await page.goto(host.site + path);
    await expect(button(page, /^(Play|Pause)/).first()).toBeVisible();
  }
  expect(await buildOf(page)).toBe(second);
});

test("it can be installed: the manifest's icons exist", async ({ page, baseURL }) => {
  await page.goto("./");
  const address = await page.locator("link[rel=manifest]").getAttribute("href");
  const manifest = new URL(address ?? "", baseURL);
  const read: Manifest = await (await page.request.get(manifest.href)).json();
  const { icons, start_url } = read;
  expect(new URL(start_url, manifest).href).toBe(baseURL);
  expect(icons.map(({ sizes }) => sizes)).toEqual(["192x192", "512x512", "512x512"]);
  for (const { src, type } of icons) {
    const response = await page.request.get(new URL(src, manifest).href);
    expect([src, response.status(), response.headers()["content-type"]]).toEqual([src, 200, type]);
  }
});
