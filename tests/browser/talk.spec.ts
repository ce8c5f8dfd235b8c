// Talk mode: a full-screen stage with large text, controlled by a presenter's remote.
import type { Page } from "@playwright/test";
import { openPage, type Player } from "./player.js";
import { expect, test } from "./test.js";

const SMALLEST_TEXT_PX = 18;

const time = (page: Page) =>
  page.locator("happens-before").evaluate((element: Player) => element.time);

/** The player's visible texts that are smaller than this size in CSS px. */
function smallerThan(page: Page, least: number) {
  return page.locator("happens-before").evaluate((player, px) => {
    const small: string[] = [];
    for (const element of player.shadowRoot?.querySelectorAll("*") ?? []) {
      const seen = element.checkVisibility({ opacityProperty: true, visibilityProperty: true });
      const own = [...element.childNodes].some(
        (node) => node.nodeType === Node.TEXT_NODE && (node.textContent ?? "").trim() !== "",
      );
      if (!seen || !own || element.getBoundingClientRect().width <= 1) continue;
      const scale = element instanceof SVGGraphicsElement ? (element.getScreenCTM()?.a ?? 1) : 1;
      const size = parseFloat(getComputedStyle(element).fontSize) * scale;
      if (size < px - 0.01) small.push(`${element.textContent} ${size}`);
    }
    return small;
  }, least);
}

test("a remote steps through the captions in full screen", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openPage(page, "./#forgotten-vote");
  const before = await page.getByRole("region", { name: "Stage" }).boundingBox();
  const keys = page.getByText("Escape leaves");
  // The keyboard hints go after a moment, so the page itself looks for them in every frame.
  const hasShownKeys = await page.locator("happens-before").evaluateHandle((player) => {
    const seen = { isVisible: false };
    const look = () => {
      const hints = player.shadowRoot?.querySelector(".talk-how");
      seen.isVisible = hints?.checkVisibility({ visibilityProperty: true }) ?? false;
      if (!seen.isVisible) requestAnimationFrame(look);
    };
    look();
    return seen;
  });
  await page.keyboard.press("p");
  await expect(page.locator(".head")).toBeHidden();
  const stage = page.getByRole("region", { name: "Stage" });
  await expect.poll(() => stage.boundingBox()).toEqual({ x: 0, y: 0, width: 1280, height: 720 });
  await expect.poll(() => hasShownKeys.evaluate((seen) => seen.isVisible)).toBe(true);

  const caption = page.locator(".caption");
  await page.keyboard.press("Home");
  const first = await caption.textContent();
  await page.keyboard.press("PageDown");
  await expect(caption).not.toHaveText(first ?? "");
  const second = await caption.textContent();
  await expect(page.getByRole("button", { name: "Play", exact: true })).toBeAttached();
  await page.keyboard.press("PageDown");
  await expect(caption).not.toHaveText(second ?? "");
  await page.keyboard.press("PageUp");
  await expect(caption).toHaveText(second ?? "");
  await expect(keys).toBeHidden();
  expect(await smallerThan(page, SMALLEST_TEXT_PX)).toEqual([]);
  await expect(async () => {
    await page.mouse.move(300, 300);
    await page.mouse.move(320, 310);
    await expect(keys).toBeVisible({ timeout: 1000 });
  }).toPass();

  await page.keyboard.press("b");
  await expect(page.getByRole("status", { name: "The screen is blank" })).toBeVisible();
  await page.keyboard.press("b");
  await expect(page.getByRole("status", { name: "The screen is blank" })).toBeHidden();

  await page.keyboard.press("1");
  await page.getByRole("menuitem", { name: /^Crash/ }).press("Enter");
  await expect(page.locator(".toast")).toContainText("crash n1 at");

  await page.keyboard.press("p");
  await expect(page.locator(".head")).toBeVisible();
  await expect.poll(() => stage.boundingBox()).toEqual(before);
});

test("the dock appears while the pointer moves, and on keyboard focus @long", async ({ page }) => {
  await openPage(page);
  await page.keyboard.press("f");
  const dock = page.locator(".dock");
  await expect(dock).toHaveCSS("opacity", "0");
  await page.mouse.move(200, 200);
  await page.mouse.move(240, 220);
  await expect(dock).toHaveCSS("opacity", "1");
  await dock.getByRole("button", { name: "Pause" }).click();
  const stopped = await time(page);
  await page.keyboard.press("Escape");
  await expect(page.locator(".head")).toBeVisible();
  expect(await time(page)).toBe(stopped);
});

test("leaving talk mode before full screen has started still exits full screen @long", async ({
  page,
}) => {
  await page.addInitScript(() => {
    const own: () => Promise<void> = Reflect.get(Element.prototype, "requestFullscreen");
    Element.prototype.requestFullscreen = async function late(options) {
      await new Promise((resolve) => Reflect.set(globalThis, "fill", resolve));
      await Reflect.apply(own, this, [options]);
      Reflect.set(globalThis, "filled", true);
    };
  });
  await openPage(page);
  await page.keyboard.press("p");
  await expect(page.locator(".head")).toBeHidden();
  await page.keyboard.press("p");
  await expect(page.locator(".head")).toBeVisible();
  await page.evaluate(() => Reflect.get(globalThis, "fill")());
  await expect.poll(() => page.evaluate(() => Reflect.get(globalThis, "filled"))).toBe(true);
  await expect.poll(() => page.evaluate(() => document.fullscreenElement === null)).toBe(true);
});
