// Forking: the original run plays in sync beside the one that the user changes, and the page
// reports where they diverge. Also the self-test, which checks that runs are deterministic.
import type { Page } from "@playwright/test";
import { openPage, PHONE, type Player, variants, WIDE } from "./player.js";
import { expect, test } from "./test.js";

interface Hand extends Player {
  pause(): void;
  apply(action: string): void;
}

const player = (page: Page) => page.locator("happens-before:not(.twin)");
const twin = (page: Page) => page.locator("happens-before.twin");
const digestOf = (element: Player) => element.digest;

for (const viewport of variants([WIDE, PHONE])) {
  test(`a fork shows where two runs diverge, ${viewport.width} wide`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await openPage(page);
    await player(page).evaluate((element: Hand) => {
      element.pause();
      element.time = 600_999;
    });
    await page.keyboard.press("d");
    await expect(page.locator(".parting")).toContainText("Forked at 0.601 s");
    await expect.poll(() => twin(page).evaluate(digestOf)).toMatch(/^[0-9a-f]{16}$/);
    await expect
      .poll(() => twin(page).evaluate(digestOf))
      .toBe(await player(page).evaluate(digestOf));

    await player(page).evaluate((element: Hand) => {
      element.apply("crash n2");
      element.time = 1_400_000;
    });
    await expect(page.locator(".parting")).toContainText("The runs diverge at 0.601 s");
    await expect(page.locator(".parting strong")).toContainText("n2");
    const times = [twin(page), player(page)].map((one) => one.evaluate((e: Player) => e.time));
    expect(await times[0]).toBe(await times[1]);
    expect(await twin(page).evaluate(digestOf)).not.toBe(await player(page).evaluate(digestOf));
    // The second picture has caught up: its leader has crashed, as the scenario says.
    await expect(twin(page).locator(`[data-node="n3"]`)).toHaveAttribute("aria-label", /down/);
    const both = [twin(page), player(page)].map((one) => one.evaluate((e: Player) => e.scenario));
    expect(await both[0]).not.toContain("crash n2");
    expect(await both[1]).toContain("crash n2");

    await page.locator(".fork").getByRole("button", { name: "Close" }).click();
    await expect(twin(page)).toHaveCount(0);
    expect(await player(page).evaluate((e: Player) => e.scenario)).toContain("crash n2");
  });
}

test("the self-test plays the run twice, and the golden file agrees", async ({ page }) => {
  await openPage(page);
  await player(page).evaluate((element: Hand) => element.pause());
  await page.keyboard.press("Control+k");
  await page.keyboard.type("self-test");
  await page.keyboard.press("Enter");
  const dialog = page.getByRole("dialog");
  await expect(dialog).toContainText("The run is the same every time.");
  await expect(dialog.getByText("✓ matches")).toHaveCount(3);
  const digest = await player(page).evaluate(digestOf);
  await expect(dialog.getByText(digest)).toHaveCount(3);
});
