// The answers about a design: workers compute them, they can be stopped, and each row opens its run.
import type { Page } from "@playwright/test";
import { axeViolations } from "./accessibility.js";
import { chooseFromMore, openPage, PHONE, type Player } from "./player.js";
import { expect, test } from "./test.js";

/** Two workers that take 40 ms for a request serve 50 a second, and 47 with 5% to spare. */
const DESIGN = `protocol system
part shoppers users
part app service
request shoppers view 100% -> app
latency 0ms
set shoppers rate 20
set shoppers arrivals even
set app workers 2
set app time 40ms
set app distribution constant
end 5s
expect p99 < 60ms
`;

const player = (page: Page) => page.locator("happens-before");
const scenario = (page: Page) => player(page).evaluate((element: Player) => element.scenario);
const dialog = (page: Page) => page.getByRole("dialog", { name: "Answers about this design" });
const headline = (page: Page) => dialog(page).getByRole("status");
const press = (page: Page, name: string) =>
  dialog(page).getByRole("button", { name, exact: true }).click();

async function ask(page: Page, design: string, question: string) {
  await openPage(page);
  await player(page).evaluate((element: Player & { pause(): void }, text) => {
    element.scenario = text;
    element.pause();
  }, design);
  await expect(page.locator('[data-key="part:shoppers"]')).toBeAttached();
  await chooseFromMore(page, question);
}

test("a fault opens its run, and the answer leads back to the design @main", async ({ page }) => {
  const worker = page.waitForEvent("worker", (it) => it.url().includes("trial-worker"));
  await ask(page, DESIGN, "Find a failure");
  await worker;
  await expect(headline(page)).toHaveText("app is a single point of failure.");
  expect(await axeViolations(page)).toEqual([]);
  await press(page, "crash app");
  await expect.poll(() => scenario(page)).toContain("at 4s crash app");
  await chooseFromMore(page, "Find a failure");
  await expect(dialog(page)).toContainText("You are watching the run “crash app”.");
  await press(page, "Back to that scenario");
  await expect.poll(() => scenario(page)).toBe(DESIGN);
});

test("without an end, a goal has its verdict so far, and Why covers a late crash", async ({
  page,
}) => {
  const endless = DESIGN.replace("end 5s\nexpect p99 < 60ms", "expect availability >= 99%");
  await ask(page, endless, "Find the bottleneck");
  await expect(headline(page)).toContainText("keeps up");
  await page.keyboard.press("Escape");
  await page.getByRole("tab", { name: "Design" }).click();
  const goal = page.locator(".design-row", { hasText: "availability" }).getByRole("img");
  await player(page).evaluate((element: Player) => (element.time = 12_000_000));
  await expect(goal).toHaveAccessibleName("holds so far");
  await page.getByRole("button", { name: /^Crash app/ }).click();
  await player(page).evaluate((element: Player) => (element.time = 16_000_000));
  await expect(goal).toHaveAccessibleName("not met so far");
  await page.getByRole("button", { name: "Why?", exact: true }).dblclick();
  await expect(headline(page)).toContainText("crash");
});

test("a phone without workers finds the capacity and shows the measurements @long", async ({
  page,
}) => {
  await page.setViewportSize(PHONE);
  await page.addInitScript(() => Reflect.deleteProperty(window, "Worker"));
  await ask(page, DESIGN, "Find the capacity");
  await expect(headline(page)).toContainText(
    "up to about 47 requests a second, and app is the limit",
  );
  await press(page, "Why?");
  await expect(dialog(page).getByRole("row", { name: /^shoppers->app/ })).toContainText("20/s");
  expect(await dialog(page).evaluate((it) => it.scrollWidth - it.clientWidth)).toBe(0);
});

const OVERLOADED = `${DESIGN.replace("60ms", "400ms")}at 1s set shoppers rate 70\n`;

test("a phone shows each stage of Why, and then the first remedy on the first screen @long", async ({
  page,
}) => {
  await page.setViewportSize(PHONE);
  await page.addInitScript(() => {
    const seen: [number, string][] = [];
    Reflect.set(window, "seen", seen);
    const note = () => {
      const root = document.querySelector("happens-before")?.shadowRoot;
      const share = root?.querySelector("dialog.inquiry progress")?.getAttribute("value");
      const text = root?.querySelector(".why-headline")?.textContent?.trim() ?? "";
      if (share) seen.push([Number(share), text]);
      requestAnimationFrame(note);
    };
    note();
  });
  await ask(page, OVERLOADED, "Find the bottleneck");
  await expect(dialog(page)).toContainText("The answer is complete.", { timeout: 30_000 });
  await expect(headline(page)).toHaveText(
    /^The load from shoppers rises [^.]+\. p99 is [\d.]+ m?s\. That is because [^.]+\.$/u,
  );
  await expect(dialog(page).getByRole("listitem").first()).toBeInViewport({ ratio: 1 });

  const seen: [number, string][] = await page.evaluate(() => Reflect.get(window, "seen"));
  const shares = seen.map(([share]) => share);
  expect(shares).toEqual(shares.toSorted((one, other) => one - other));
  expect(seen.some(([, text]) => /p99 is .*(?:still being checked|So far)/su.test(text))).toBe(
    true,
  );
});

test("an answer does not move the button that the pointer is on @long", async ({ page }) => {
  await ask(page, OVERLOADED.replace("end 5s", "end 150s"), "Find the bottleneck");
  const fold = dialog(page).locator("summary", { hasText: "Goals" });
  await fold.hover();
  const place = await fold.boundingBox();
  await expect(dialog(page)).toContainText("Move the pointer away", { timeout: 100_000 });
  expect(await fold.boundingBox()).toEqual(place);
  await page.mouse.move(0, 0);
  await expect(dialog(page)).toContainText("The answer is complete.");
  expect(await fold.boundingBox()).not.toEqual(place);
});

test("a button that comes under a resting pointer does not hold the answer back @long", async ({
  page,
}) => {
  await ask(page, OVERLOADED.replace("end 5s", "end 150s"), "Find the bottleneck");
  const fold = dialog(page).locator("summary", { hasText: "Goals" });
  await fold.scrollIntoViewIfNeeded();
  await page.mouse.move(0, 0);
  await fold.evaluate((it) => (it.style.cssText = "position: fixed; inset: 0; z-index: 1"));
  await expect.poll(() => fold.evaluate((it) => it.matches(":hover"))).toBe(true);
  await expect(dialog(page).getByRole("button", { name: "Stop", exact: true })).toBeAttached();
  await expect(dialog(page)).toContainText(/The answer is complete|Move the pointer away/, {
    timeout: 100_000,
  });
  await expect(dialog(page)).toContainText("The answer is complete.");
});

test("stopped work is marked as partial, and its workers end @long", async ({ page }) => {
  const long = DESIGN.replace("rate 20", "rate 5000").replace("40ms", "0ms").replace("5s", "3000s");
  await ask(page, long, "Find the bottleneck");
  await expect(dialog(page).getByRole("progressbar")).not.toHaveAttribute("value", "0");
  await press(page, "Stop");
  await expect(dialog(page)).toContainText("This answer is partial");
  await expect(dialog(page).getByRole("row", { name: /^p99 < 60ms/ })).toContainText("unknown");
  await expect.poll(() => page.workers().length).toBe(0);
  await press(page, "Continue");
  const cores = await page.evaluate(() => navigator.hardwareConcurrency);
  await expect.poll(() => page.workers().length).toBe(Math.min(cores, 8));
  await page.keyboard.press("Escape");
  await expect.poll(() => page.workers().length).toBe(0);
});

test("a design is compared with a pinned, a pasted and a ready one", async ({ page }) => {
  await ask(page, DESIGN, "Compare with another design");
  await press(page, "Pin this version");
  await ask(page, DESIGN.replace("40ms", "70ms"), "Compare with another design");
  await press(page, "Run both");
  await expect(headline(page)).toContainText(
    "1 of 2 in this design, and 2 of 2 in the pinned version",
  );

  const choice = dialog(page).getByRole("combobox");
  await choice.selectOption("Paste a scenario");
  await dialog(page).getByRole("textbox").fill(DESIGN.replace("-> app", "-> ap"));
  await press(page, "Run both");
  await expect(dialog(page).getByRole("alert")).toContainText("Line 4");
  await dialog(page).getByRole("textbox").fill(DESIGN);
  await press(page, "Run both");
  await expect(headline(page)).toContainText("2 of 2 in the pasted design");

  await choice.selectOption({ index: 2 });
  await press(page, "Run both");
  await expect(headline(page)).toContainText(await choice.locator("option").nth(2).innerText());
});
