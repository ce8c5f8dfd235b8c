// The site below a folder, kept by its service worker: from the second visit on it needs no
// network, and a newer build does not take the place of one that runs.
import { expect, test } from "@playwright/test";
import { chooseFromMore, openPage } from "./player.js";

interface Manifest {
  icons: { src: string; sizes: string; type: string }[];
  start_url: string;
}

test.use({ serviceWorkers: "allow" });

test("the second visit works without a network: runs, views, gallery", async ({
  page,
  context,
}) => {
  await openPage(page);
  await page.waitForFunction(async () => {
    const { active } = await navigator.serviceWorker.ready;
    return active?.state === "activated";
  });
  const scope = await page.evaluate(async () => (await navigator.serviceWorker.ready).scope);
  expect(new URL(scope).pathname).toBe("/some/where/");

  await context.setOffline(true);
  await page.close();
  const again = await context.newPage();
  await openPage(again);
  await chooseFromMore(again, "View: Space-time");
  await expect(again.locator(".space-time canvas").first()).toBeVisible();
  await again.getByRole("navigation").getByRole("link", { name: "All scenarios" }).click();
  await again.getByRole("searchbox").fill("fencing token");
  const card = again.locator('a.card[href="#fencing-tokens"]');
  await card.scrollIntoViewIfNeeded();
  await expect
    .poll(() => card.locator("img").evaluate((image: HTMLImageElement) => image.naturalWidth))
    .toBeGreaterThan(0);
  await card.click();
  await expect(again.getByRole("button", { name: /: open another scenario$/ })).toContainText(
    "Fencing tokens",
  );
});

test("it can be installed: the manifest names icons that are there", async ({ page, baseURL }) => {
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
