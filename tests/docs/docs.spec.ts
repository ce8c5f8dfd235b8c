// The site of the documentation, as a stranger hosts it: beside the page, some way below the root.
import { expect, test, type Page } from "@playwright/test";

/** What a page asks of other hosts, and what goes wrong in it. */
function troubles(page: Page): string[] {
  const found: string[] = [];
  page.on("pageerror", (error) => found.push(error.message));
  page.on("console", (message) => {
    if (message.type() === "error") found.push(message.text());
  });
  page.on("request", (request) => {
    const { hostname, protocol } = new URL(request.url());
    if (protocol.startsWith("http") && hostname !== "localhost") found.push(request.url());
  });
  return found;
}

test("the first page plays a cluster and leads on", async ({ page, baseURL }) => {
  const found = troubles(page);
  await page.goto("docs/");
  const cluster = page.locator("happens-before").first();
  await cluster.getByRole("button", { name: "Play" }).click();
  await expect(cluster.getByRole("button", { name: "Pause" })).toBeVisible();
  await page.getByRole("link", { name: "Put a run into your docs" }).last().click();
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("Put a run into your docs");
  expect(page.url()).toBe(`${baseURL}docs/guides/put-a-run-into-your-docs.html`);
  // Links must also work if the visit begins on a page in a subfolder.
  await page.goto("docs/protocols/raft.html");
  await page.getByRole("link", { name: "The scenario language" }).first().click();
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("The scenario language");
  expect(page.url()).toBe(`${baseURL}docs/reference/scenario-language.html`);
  expect(found).toEqual([]);
});

test("what is searched is found, and the page of the runs is one click away", async ({ page }) => {
  await page.goto("docs/reference/scenario-language.html");
  await page.keyboard.press("/");
  await page.getByRole("searchbox").fill("heartbeat");
  await page.getByRole("listbox").getByRole("link", { name: /Raft/ }).first().click();
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("Raft");
  await page.getByRole("link", { name: "Playground ↗" }).first().click();
  await expect(page.locator("happens-before")).toBeVisible();
});

test("the Rust documentation can be searched", async ({ page }) => {
  const found = troubles(page);
  await page.goto("docs/api/rust/happens_before/index.html?search=VectorClock");
  await page.locator(".search-results.active a", { hasText: "VectorClock" }).first().click();
  await expect(page.getByRole("heading", { level: 1 })).toContainText("VectorClock");
  expect(found).toEqual([]);
});

test("on a phone nothing is wider than the screen", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  for (const name of [
    "",
    "reference/scenario-language.html",
    "protocols/raft.html",
    "reference/rust-libraries.html",
  ]) {
    await page.goto(`docs/${name}`);
    const wide = await page.evaluate(() => document.documentElement.scrollWidth);
    expect(wide, name).toBeLessThanOrEqual(390);
  }
});
