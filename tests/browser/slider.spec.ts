// A scenario's slider, in a block and in a lesson.
import type { Page } from "@playwright/test";
import { loadEngine } from "../../scripts/lib/engine.mjs";
import { axeViolations, inPlayer } from "./accessibility.js";
import { openPage, PHONE, type Player } from "./player.js";
import { openHost, type Tag, tagOf, timeOf } from "./tag.js";
import { expect, test } from "./test.js";

/** A reply takes 90 ms. */
const PAYMENT = `protocol rpc
nodes 1
latency 40ms
disk 10ms
set retry until-answered
# slider: "Timeout" 50ms..150ms by 25ms
set client-timeout 150ms
client c1
at 10ms c1 add 20
end 400ms
# outcome: "twice" "You have paid twice." violated no operation takes effect twice
# outcome: "once" "You have paid once." answered 1
# switch: "Send a key" set keys on
`;

const block = async (text: string) => (await loadEngine()).block(text, "", "");
const result = (page: Page) => page.locator(".slider-result > :visible >> visible=true");
const key = (page: Page) => page.locator(".slider-key > :not(.covered)");
const scenarioOf = (page: Page) => tagOf(page).evaluate((it: Player) => it.scenario);

test("a block's slider plays each position, and its track follows the switch", async ({ page }) => {
  const complaints = await openHost(page, await block(PAYMENT));
  const slider = page.getByRole("slider", { name: "Timeout" });
  await expect(slider).toHaveAttribute("aria-valuetext", "150 ms: once");
  await expect(page.locator(".stretches span")).toHaveCount(0);
  await expect(page.getByRole("switch")).toHaveCount(0);

  const [tag, pane] = await Promise.all(
    [tagOf(page), page.locator(".slider")].map(async (it) => {
      const { y = 0, height = 0 } = (await it.boundingBox()) ?? {};
      return y + height;
    }),
  );
  expect(pane).toBeLessThanOrEqual(tag ?? 0);

  await slider.press("Home");
  await expect(result(page)).toHaveText("You have paid twice.");
  await expect(key(page)).toHaveText("✕ twice✓ once");
  await expect(slider).toHaveAttribute(
    "aria-description",
    "From 50 ms to 75 ms: twice. From 100 ms to 150 ms: once.",
  );
  expect(await scenarioOf(page)).toContain("set client-timeout 50ms");
  expect(await timeOf(page)).toBe(400_000);
  expect(await axeViolations(page, inPlayer(".slider"))).toEqual([]);

  await page.getByRole("switch", { name: "Send a key" }).check();
  await expect(result(page)).toHaveText("You have paid once.");
  await expect(key(page)).toHaveText("✓ once");
  expect(complaints).toEqual([]);
});

test("a block plays through a violation that it expects, and stops at another", async ({
  page,
}) => {
  const twice = PAYMENT.replace("150ms\nclient", "50ms\nclient").replaceAll(/^#.*\n/gm, "");
  const expected = "expect violated no operation takes effect twice\n";
  for (const text of [twice, twice + expected]) {
    await openHost(page, `<happens-before speed="16" autoplay><pre>${text}</pre></happens-before>`);
    await expect(page.getByRole("button", { name: "Why?" })).toBeVisible();
    await expect.poll(() => tagOf(page).evaluate((it: Tag) => it.playing)).toBe(false);
    expect(await tagOf(page).evaluate((it: Tag) => it.ended)).toBe(text.includes(expected));
  }
});

test.describe("on a phone", () => {
  test.use({ viewport: PHONE, hasTouch: true, reducedMotion: "reduce" });

  test("nothing moves during a drag, and the task counts where the finger lets go @long", async ({
    page,
  }) => {
    await openPage(page, "./#route/essentials/failure-detection");
    const slider = page.getByRole("slider", { name: "Riga's timeout" });
    while (!(await slider.isVisible())) {
      const option = page.locator('.card-body .option:not([aria-disabled="true"])').first();
      await ((await option.isVisible()) ? option : page.locator(".primary:visible")).click();
    }
    const places = () =>
      page
        .locator(".ring, .slider-track, .slider-result, .reading-buttons >> visible=true")
        .evaluateAll((all) => JSON.stringify(all.map((it) => it.getBoundingClientRect())));
    const before = await places();
    const { x = 0, y = 0, width = 0 } = (await slider.boundingBox()) ?? {};
    await page.mouse.move(x + 15, y + 20);
    await page.mouse.down();
    for (const [share, words] of [
      [0.1, /False positive/],
      [0.55, /Right/],
      [0.95, /Too slow/],
    ] as const) {
      await page.mouse.move(x + share * width, y + 20);
      await expect(slider).toHaveAttribute("aria-valuetext", words);
      expect(await places()).toBe(before);
    }
    await page.mouse.up();
    await expect(page.locator(".task.done")).toHaveCount(0);

    await page.touchscreen.tap(x + 0.55 * width, y + 20);
    await expect(page.locator(".card-body .task.done .explanation")).toBeVisible();
    expect(await places()).toBe(before);
    const position = await slider.inputValue();
    await expect
      .poll(() => page.evaluate(() => window.history.state?.text))
      .toBe(await scenarioOf(page));
    await page.reload();
    await expect(slider).toHaveValue(position);
  });
});

test("Start over takes a lesson's slider back too", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await openPage(page, "./#route/essentials/raft-elections/2");
  await page.getByRole("button", { name: "Continue" }).click();
  const slider = page.getByRole("slider", { name: "The longest timeout" });
  await slider.press("Home");
  await expect(slider).toHaveAttribute("aria-valuetext", "160 ms: Split vote");
  await page.getByRole("button", { name: "Start over" }).click();
  await expect(slider).toHaveAttribute("aria-valuetext", "195 ms: Split vote");
  await expect.poll(() => timeOf(page)).toBe(215_000);
});
