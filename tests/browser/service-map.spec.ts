// The picture of a user's design: its map, captions, plots and traces, in the page and in docs.
import type { Page } from "@playwright/test";
import { loadEngine } from "../../scripts/lib/engine.mjs";
import { axeViolations, inPlayer } from "./accessibility.js";
import { openPage, type Player } from "./player.js";
import { openHost, tagOf, timeOf } from "./tag.js";
import { expect, test } from "./test.js";

const SHOP = `protocol system
part shoppers users
part storefront service
part catalogue database
request shoppers view 80% -> storefront
request shoppers edit 20% -> storefront
on storefront view: get catalogue replica
on storefront edit: put catalogue
set storefront instances 3
set catalogue replicas 1
expect p99 < 300ms
end 8s
`;
const STALE = `set catalogue lag 1s
set shoppers read-back 200ms
expect users read their own writes
`;
const NAMES = ["shoppers", "storefront × 3", "catalogue primary", "catalogue replica"];

const group = (page: Page, key: string) => page.locator(`svg.ring [data-key="${key}"]`);
const scenario = (page: Page) => tagOf(page).evaluate((player: Player) => player.scenario);

async function openAt(page: Page, text: string, timeUs: number) {
  await openPage(page);
  await tagOf(page).evaluate((player: Player, it) => void (player.scenario = it), text);
  await expect(group(page, "part:shoppers")).toBeVisible();
  await tagOf(page).evaluate((player: Player, to) => {
    player.pause();
    player.time = to;
  }, timeUs);
  await expect.poll(() => timeOf(page)).toBe(timeUs);
}

test("the caption names the cause, and the plots show what users see", async ({ page }) => {
  await openAt(page, `${SHOP}at 2s kill catalogue\n`, 4_000_000);
  await expect(page.locator(".caption")).toContainText("catalogue replica is down, so calls");
  await expect(group(page, "replicas:catalogue")).toContainText("down since 2 s");
  await expect(group(page, "panel:0")).toContainText(/Successful requests.*s0\/s/);
  await expect(group(page, "panel:1")).toContainText("goal: 300 ms");
  await expect(group(page, "panel:2")).toContainText("Stale reads");
  expect(await axeViolations(page, inPlayer(".picture"))).toEqual([]);
});

test("an instance, a part and a call each have their faults @long", async ({ page }) => {
  await openAt(page, SHOP, 2_000_000);
  const choose = (name: RegExp) => page.getByRole("menuitem", { name }).first().click();
  await group(page, "node:storefront-2").click();
  await choose(/^Crash/);
  await expect(group(page, "part:storefront")).toContainText("1 of 3 down");
  await group(page, "part:storefront").click({ button: "right" });
  await choose(/^Crash/);
  await expect.poll(() => scenario(page)).toContain("crash storefront\n");
  await group(page, "call:shoppers->storefront").click({ button: "right" });
  await choose(/^Cut/);
  await expect.poll(() => scenario(page)).toContain("cut shoppers--storefront\n");
});

test("a violation offers the trace of its request @long", async ({ page }) => {
  await openAt(page, SHOP + STALE, 0);
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await page.getByRole("button", { name: "Show that request" }).click();
  const note = await group(page, "notes").locator("text").allTextContents();
  const [, request] = /\(request (view \d+)\)/.exec(note.join(" ")) ?? [];
  const spans = page.getByRole("region", { name: `Spans of ${request}`, exact: true });
  await expect(spans.getByRole("img")).toContainText("get catalogue-replica");

  await page.keyboard.press("Escape");
  await expect(spans).toBeHidden();
  await tagOf(page).evaluate((player: Player) => void (player.time = 5_000_000));
  await group(page, "notes").getByText("Show that request").click();
  await expect(spans).toBeVisible();
  await expect(page.locator(".trace-list li").first()).toContainText("violates a check");
});

test("a fenced block shows the author's names, still and live", async ({ page }) => {
  const block = (await loadEngine()).block(SHOP, "at=2s", "");
  const [, source = ""] = /<img[^>]* src="(data:[^"]*)"/.exec(block) ?? [];
  const still = await (await fetch(source)).text();
  await openHost(page, block);
  await page.getByRole("button", { name: "Play", exact: true }).click();
  for (const name of NAMES) {
    expect(still).toContain(`>${name}</text>`);
    await expect(tagOf(page).locator("svg text").getByText(name, { exact: true })).toBeVisible();
  }
});
