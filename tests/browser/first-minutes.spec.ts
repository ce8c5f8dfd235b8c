// A new visitor's first minutes: the home page, and the first two lessons.
import type { Page } from "@playwright/test";
import { openPage, type Player, WIDE } from "./player.js";
import { expect, test } from "./test.js";

const SHORT_PHONE = { width: 390, height: 664 };
const player = (page: Page) => page.locator("happens-before");
const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name });
const caption = (page: Page) => page.locator(".caption");
const mark = (page: Page, choice: string) => page.locator(`.choice-mark[title="${choice}"]`);

const WORKING = "The bank is working";
const WAITING = "Deposits are not getting through";
const SHORTEST_PHONE = { width: 375, height: 553 };
const SIZES = [
  { width: 390, height: 844 },
  SHORTEST_PHONE,
  { width: 360, height: 640 },
  { width: 844, height: 390 },
  { width: 667, height: 331 },
];

const seek = (page: Page, ms: number) =>
  player(page).evaluate((it: Player, timeUs) => void (it.time = timeUs), ms * 1000);

async function expectAccount(page: Page, balance: string | RegExp, state: string): Promise<void> {
  await expect(page.locator(".frame .account b")).toHaveText(balance);
  await expect(page.locator(".frame .account-state")).toHaveText(state);
}

async function openHome(page: Page) {
  await openPage(page, "./");
  await player(page).evaluate((it: Player & { clock: { paceUs: number } }) => {
    it.clock.paceUs = 400_000;
  });
}

test("the home page breaks and heals by itself, and that is not the visitor's work @main", async ({
  page,
}) => {
  await openHome(page);
  for (const words of [/has crashed/, /is the new leader/, /is back/, /has crashed/])
    await expect(caption(page)).toHaveText(words, { timeout: 20_000 });
  await expect(button(page, /^Pause$/)).toBeVisible();
  expect(await page.evaluate(() => [location.hash, history.state])).toEqual(["", null]);
});

test("after the visitor's crash the buttons stay in place, and nothing else is broken", async ({
  page,
}) => {
  await page.setViewportSize(WIDE);
  await openPage(page, "./");
  const places = () =>
    page
      .locator(".actions .button")
      .evaluateAll((all) => all.map((it) => it.getBoundingClientRect().x));
  const before = await places();
  await expect(page.locator(".filled:visible")).toHaveText(["Crash the leader"]);
  await button(page, "Crash the leader").click();
  await page.mouse.move(0, 0);
  await expect(page.locator(".actions .button")).toHaveText([/Crash/, /Restart/]);
  expect(await places()).toEqual(before);
  await player(page).evaluate((it: Player) => (it.time = 4_000_000));
  await expect
    .poll(() => player(page).evaluate((it: Player) => it.time))
    .toBeGreaterThan(4_030_000);
  const scenario = await player(page).evaluate((it: Player) => it.scenario);
  expect(scenario.match(/^at \S+ (?:crash|restart)/gm)).toHaveLength(1);
});

test("leaders can be crashed until no majority is left, and the page says why the bank has stopped", async ({
  page,
}) => {
  await page.setViewportSize(SHORT_PHONE);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await openPage(page, "./");
  await expect(page.locator(".ring")).toContainText("$50");
  const wait = () => player(page).evaluate((it: Player) => void (it.time += 1_500_000));
  for (let crashed = 0; crashed < 3; crashed += 1) {
    await expect(caption(page)).not.toContainText("has stopped");
    await button(page, "Crash the leader").click();
    if (crashed < 2) await expect(button(page, "Crash the leader")).toBeDisabled();
    await wait();
  }
  await expect(caption(page)).toHaveText("With 3 of 5 servers down, the bank has stopped.");
  await expect(page.getByRole("link", { name: "Start the course" })).toBeVisible();
  await button(page, /^Restart [A-Z][a-z]+$/).click();
  await wait();
  await expect(button(page, "Crash the leader")).toBeEnabled();
});

test("with reduced motion the home page waits to be started @long", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await openPage(page, "./");
  await expect(button(page, /^Play$/)).toBeVisible();
  await expect(caption(page)).toContainText("Five servers keep");
});

test("on a phone, the first choice comes after one tap, and is also in the picture @main", async ({
  page,
}) => {
  await page.setViewportSize(SHORT_PHONE);
  await openPage(page, "./");
  await expect(page.locator(".frame .account")).toBeInViewport({ ratio: 1 });
  await page.getByRole("link", { name: "Start the course" }).click();
  await expect(page).toHaveURL(/#route\/essentials\/no-reply$/);
  await expect(page.locator(".ring")).toContainText("Charged $20");
  await button(page, "Continue").click();
  await expect(page.locator(".choice-mark")).toHaveText(["A", "B", "C"]);
  await mark(page, "Lose the reply").click();
  await expect(page.locator(".ring")).toContainText("Charged $40");
  await expect(page.locator(".card-body")).toContainText("You were charged twice.");

  // A returning visitor goes on where they were.
  await page.locator(".card-body ~ .reading-buttons a.primary").click();
  await expect(page.locator(".card-body")).not.toContainText("You were charged twice.");
  await page.goto("./#start");
  await expect(page).toHaveURL(/#route\/essentials\/no-reply\/2$/);
});

test("the second lesson cures the same payment with a key @long", async ({ page }) => {
  await openPage(page, "./#route/essentials/idempotency");
  await button(page, "Continue").click();
  await button(page, "Send the same ID with every try").click();
  await expect(page.locator(".ring")).toContainText("after 2 tries");
  await expect(page.locator(".ring")).toContainText("Charged $20");
});

test.describe("with a still picture", () => {
  test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: "reduce" }));

  test("the balance and the bank's state follow crashes and rewinds", async ({ page }) => {
    await openPage(page, "./");
    await expectAccount(page, "$50", WORKING);
    await expect(page.locator(".frame .account-state")).toHaveAttribute("aria-live", "off");
    await button(page, "Crash the leader").click();
    await expectAccount(page, "$50", WAITING);
    await expect(page.locator(".frame .account-state")).toHaveAttribute("aria-live", "polite");
    for (const ms of [2400, 3900]) {
      await seek(page, ms);
      await expectAccount(page, /^\$\d{3}$/, WORKING);
      await button(page, "Crash the leader").click();
    }
    await seek(page, 6000);
    await expectAccount(page, /^\$\d{3}$/, "The bank has stopped");
    await seek(page, 700);
    await expectAccount(page, "$30", WORKING);
    await seek(page, 0);
    await expectAccount(page, "$0", WAITING);
  });

  for (const [fault, ms, state] of [
    ["crash n1", 3000, WORKING],
    ["pause leader for 2s", 1150, WAITING],
    ["partition n1 n2 | n3 n4 | n5", 3000, WAITING],
    ["crash c1", 3000, WAITING],
  ] as const)
    test(`after "${fault}" the home page says "${state}"`, async ({ page }) => {
      await openPage(page, "./");
      await player(page).evaluate(
        (it: Player & { session: { act(action: string): unknown } }, action) =>
          void it.session.act(action),
        fault,
      );
      await seek(page, ms);
      await expectAccount(page, state === WORKING ? /^\$\d{3}$/ : "$50", state);
    });

  test("a phone shows the balance and all five servers, where the poster had them", async ({
    page,
    browser,
    baseURL,
  }) => {
    const context = await browser.newContext({ javaScriptEnabled: false });
    const poster = await context.newPage();
    await poster.goto(baseURL ?? "");
    await openPage(page, "./");
    for (const size of SIZES) {
      await Promise.all([page.setViewportSize(size), poster.setViewportSize(size)]);
      for (const part of [".account", ".actions .button", ".banner a"])
        await expect(page.locator(`.frame ${part}`).first()).toBeInViewport({ ratio: 1 });
      for (const node of ["n1", "n2", "n3", "n4", "n5"])
        await expect(page.locator(`[data-node="${node}"] .body`)).toBeInViewport({ ratio: 0.99 });
      for (const [live, still] of [
        [".frame .account b", ".account b"],
        ['[data-node="n1"] .body circle', '.still-picture:visible [data-key="node:n1"] circle'],
      ] as const) {
        const before = await poster.locator(still).first().boundingBox();
        const jumpPx = async (): Promise<number> => {
          const after = await page.locator(live).first().boundingBox();
          return before && after ? Math.hypot(after.x - before.x, after.y - before.y) : Infinity;
        };
        // Unlike a phone's, this browser's scroll bar takes room, and moves the picture by 5 px.
        await expect.poll(jumpPx, `${live} at ${size.width} px`).toBeLessThan(8);
      }
    }
    await context.close();
  });

  test("on a phone, a lesson keeps its question and its end in view, and the menu begins with the course @long", async ({
    page,
  }) => {
    await page.setViewportSize(SHORTEST_PHONE);
    await openPage(page, "./#route/essentials/no-reply");
    await button(page, "More").click();
    await expect(page.getByRole("menuitem").first()).toHaveText("Course");
    await page.keyboard.press("Escape");

    const card = page.locator(".card-body");
    const choices = card.locator('.option:not([aria-disabled="true"])');
    await button(page, "Continue").click();
    await choices.first().click();
    await expect(card.locator(".miss")).toContainText("Not yet");
    await expect(card.locator(".miss")).toBeInViewport({ ratio: 0.98 });
    await expect(card.locator(".task-text")).toBeInViewport({ ratio: 1 });

    // Tries each choice in turn, up to the end of the lesson.
    let tries = 0;
    await expect(async () => {
      const count = await choices.count();
      const next = count > 0 ? choices.nth(tries++ % count) : page.locator(".guide-card .primary");
      if (await card.locator(".ending").isHidden()) await next.click({ timeout: 1000 });
      await expect(card.locator(".ending")).toBeVisible({ timeout: 1500 });
    }).toPass({ intervals: [0] });
    await expect(card.locator(".success")).toContainText("Lesson complete");
    await expect(card.locator(".takeaway")).toBeInViewport({ ratio: 1 });
    await expect(card.locator(".success")).toBeInViewport({ ratio: 1 });
  });
});
