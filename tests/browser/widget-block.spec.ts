// A tag with `load="play"`, as the plug-ins write it for a block of documentation, and the player's own
// folder, which has no playground.
import type { Page, Route } from "@playwright/test";
import { addresses } from "../../scripts/lib/addresses.mjs";
import { CATALOGUE, loadEngine } from "../../scripts/lib/engine.mjs";
import { axeViolations } from "./accessibility.js";
import { variants } from "./player.js";
import { digestOf, FALLBACK, openHost, RAFT, type Tag, tagOf, timeOf } from "./tag.js";
import { expect, test } from "./test.js";

const ENGINE = /happens_before_bg.*\.wasm\.gz$/;
const LAB = '<a href="https://example.org/lab/#1=AA&amp;t=0">Open this run</a>';

const block = (attributes = "", link = "") =>
  `<happens-before load="play" ${attributes}>${FALLBACK}${link}<pre>${RAFT}</pre></happens-before>`;
const button = (page: Page, name: string) => tagOf(page).getByRole("button", { name, exact: true });
const linkOf = (page: Page) => tagOf(page).getByRole("link", { name: "Open in playground" });

/** The requests for an engine or a player, as they are made. */
function downloads(page: Page): string[] {
  const found: string[] = [];
  page.on("request", (request) => {
    if (/\.wasm\.gz$|\/(?:small|full|engine)-[\w-]{8}\.js$/.test(request.url()))
      found.push(request.url());
  });
  return found;
}

/** Waits until a tag that loads when it is visible would have asked for its files. */
async function settle(page: Page): Promise<void> {
  await page.waitForFunction(() => customElements.get("happens-before") !== undefined);
  await page.evaluate(async () => {
    for (let frame = 0; frame < 3; frame += 1) await new Promise(requestAnimationFrame);
    // Requests are reported in order, so this one comes after any of the tag's.
    await fetch("embed.js");
  });
}

for (const controls of variants(["minimal", "full"]))
  test(`a block fetches nothing until Play, which keeps the focus: ${controls} @main`, async ({
    page,
  }) => {
    const fetched = downloads(page);
    const held: Route[] = [];
    await page.route(ENGINE, (route) => void held.push(route));
    const complaints = await openHost(page, block(`at="500ms" controls="${controls}"`));
    await settle(page);
    await expect(page.getByAltText("A still")).toBeVisible();
    await expect(page.getByText("protocol raft")).toBeHidden();
    expect(await tagOf(page).evaluate((tag: Tag) => [tag.scenario, tag.playing])).toEqual([
      RAFT,
      false,
    ]);
    expect(await axeViolations(page, "happens-before")).toEqual([]);
    expect(fetched).toEqual([]);

    await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
    await expect(tagOf(page).getByRole("status")).toHaveText("Loading the engine…");
    await expect(button(page, "Play")).toBeFocused();
    await expect.poll(() => held.length).toBe(1);
    await held[0]?.continue();
    await expect(button(page, "Pause")).toBeFocused();
    await expect.poll(() => timeOf(page)).toBeGreaterThan(500_000);
    await expect(page.getByAltText("A still")).toBeHidden();
    expect(complaints).toEqual([]);
  });

test("a block with autoplay starts by itself, unless the reader prefers reduced motion", async ({
  page,
}) => {
  await openHost(page, block("autoplay"));
  await expect(button(page, "Pause")).toBeVisible();

  const fetched = downloads(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.reload();
  await settle(page);
  expect(fetched).toEqual([]);
  await button(page, "Play").click();
  await expect(button(page, "Pause")).toBeVisible();
});

test("a failed download keeps the picture, and plays when it is tried again @long", async ({
  page,
}) => {
  await page.route(ENGINE, (route) => route.abort());
  await openHost(page, block());
  await button(page, "Play").press("Enter");
  await expect(button(page, "Try again")).toBeFocused();
  await expect(page.getByAltText("A still")).toBeVisible();
  await page.unroute(ENGINE);
  await page.keyboard.press("Enter");
  await expect(button(page, "Pause")).toBeFocused();
});

test("a script that uses a waiting block makes it load, and not play @long", async ({ page }) => {
  await openHost(page, `<main></main>${block()}`);
  await settle(page);
  const loaded = await page.evaluate(async (text) => {
    const original = document.querySelector("happens-before");
    const uses: ((tag: Tag) => unknown)[] = [
      (tag) => tag.seek(1000),
      (tag) => tag.digest,
      (tag) => tag.time,
      (tag) => tag.addEventListener("ready", () => undefined),
      (tag) => (tag.scenario = text),
    ];
    const playing = [];
    for (const use of uses) {
      const main = document.querySelector("main");
      if (main) main.innerHTML = original?.outerHTML ?? "";
      const tag = document.querySelector<Tag>("main > *");
      if (tag === null) break;
      // The tag does not notice this listener.
      const ready = new Promise((resolve) => main?.addEventListener("ready", resolve, true));
      use(tag);
      await ready;
      playing.push(tag.playing);
    }
    return playing;
  }, RAFT);
  expect(loaded).toEqual([false, false, false, false, false]);
  // The block that no script has used is still waiting.
  await expect(page.locator("happens-before").last().getByRole("slider")).toHaveCount(0);
});

test("a block links to its author's playground, before and after it plays", async ({ page }) => {
  const fetched = downloads(page);
  await openHost(page, block('at="900ms"', LAB));
  await linkOf(page).focus();
  await expect(linkOf(page)).toHaveAttribute(
    "href",
    /^https:\/\/example.org\/lab\/#1=.*&t=900000&/,
  );
  await expect(page.getByRole("link")).toHaveCount(1);
  expect(fetched).toEqual([]);
  await button(page, "Play").click();
  await expect(button(page, "Pause")).toBeVisible();
  await expect(linkOf(page)).toHaveAttribute("href", /^https:\/\/example.org\/lab\//);
});

test("the player's folder needs no other file, and links only to a known playground", async ({
  page,
}) => {
  const outside: string[] = [];
  page.on("request", (request) => {
    if (!/\/where\/(?:player\/|host\.html)|^data:/.test(request.url())) outside.push(request.url());
  });
  const full = (link: string) => block('controls="full"', link);
  await openHost(page, block() + full("") + full(LAB), {}, "player/embed.js");
  // A release has a site of its own to link to.
  const links = addresses().site === "" ? 0 : 1;
  await expect(button(page, "Play")).toBeVisible();
  await expect(linkOf(page)).toHaveCount(links);
  await button(page, "Play").click();
  await expect.poll(() => digestOf(page)).not.toBe("");
  await expect(linkOf(page)).toHaveCount(links);

  for (const index of [1, 2]) {
    const tag = page.locator("happens-before").nth(index);
    await tag.getByRole("button", { name: "Play", exact: true }).click();
    await expect(tag.getByRole("button", { name: "Pause", exact: true })).toBeFocused();
    await page.keyboard.press("Control+k");
    await tag.getByRole("combobox", { name: "Command" }).fill("share");
    await page.keyboard.press("Enter");
    await expect(tag.getByText("loads the player from your own machine")).toBeVisible();
    const field = tag.getByRole("textbox", { name: "Link to this run" });
    if (index === 1) await expect(field).toHaveCount(links);
    else await expect(field).toHaveValue(/^https:\/\/example.org\/lab\/#1=/);
    await page.keyboard.press("Escape");
  }

  await page.goto("player/embed.html#text=protocol%20raft&at=900ms");
  await expect.poll(() => timeOf(page)).toBe(900_000);
  expect(outside).toEqual([]);
});

for (const [width, drawnFor] of variants([
  [720, 680],
  [360, 342],
] as const))
  test(`a block's picture is legible in ${width} px, and stepping moves nothing`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height: 900 });
    const text = RAFT.replace("end 2s", 'at 1s say "One second."\nend 2s');
    const complaints = await openHost(page, (await loadEngine()).block(text, "speed=2", ""));
    await button(page, "Next caption").waitFor();
    const picture = await page
      .getByRole("img")
      .evaluate((image: HTMLImageElement) => [image.naturalWidth, image.clientWidth]);
    expect(picture[0]).toBe(drawnFor);
    expect(picture[1]).toBeGreaterThanOrEqual(drawnFor);
    const height = () => tagOf(page).evaluate((tag) => tag.clientHeight);
    const before = await height();
    const heard = await page.evaluateHandle(() => {
      const keys: string[] = [];
      document.addEventListener("keydown", ({ key }) => keys.push(key));
      return keys;
    });

    await button(page, "Next caption").click();
    await expect(tagOf(page).locator(".caption")).toContainText("leads term 1");
    await expect(button(page, "Next caption")).toBeFocused();
    const electedUs = await timeOf(page);
    await page.keyboard.press("ArrowRight");
    await expect(tagOf(page).locator(".caption")).toHaveText("One second.");
    expect(await timeOf(page)).toBe(1_000_000);
    await tagOf(page).getByRole("slider").press("ArrowLeft");
    await expect.poll(() => timeOf(page)).toBe(electedUs);
    await expect(button(page, "Play")).toBeVisible();
    expect(await height()).toBe(before);
    expect([await heard.jsonValue(), complaints]).toEqual([[], []]);
  });

test.describe("on a small phone", () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });
  const HEADER_PX = 112;

  for (const name of variants(["two-phase-commit", "leader-dies", "fencing-tokens", "read-repair"]))
    test(`${name} fits under a header, starts from its still, and keeps its text in its boxes`, async ({
      page,
    }) => {
      const text = CATALOGUE.find((it) => it.name === name)?.text ?? "";
      const head = `<meta name="viewport" content="width=device-width">
        <style>body{margin:0 24px;--hb-font:Verdana,"DejaVu Sans"}</style>`;
      await openHost(page, head + (await loadEngine()).block(text, "", ""));
      await expect(button(page, "Play")).toBeVisible();
      const height = async () => (await tagOf(page).boundingBox())?.height ?? Infinity;
      const before = await height();
      expect(before).toBeLessThanOrEqual(664 - HEADER_PX);
      await tagOf(page).locator("img").tap();
      await expect(button(page, "Pause")).toBeVisible();
      expect(await height()).toBe(before);
      const bold = tagOf(page).locator(".ring :is(.hb-title, .hb-role)").first();
      await expect(bold).toHaveCSS("letter-spacing", /^-/);
    });
});

test("the words beside a block's play button start it too", async ({ page }) => {
  await openHost(page, block());
  await tagOf(page).getByText("Play this run").click();
  await expect(button(page, "Pause")).toBeVisible();
});
