// A phone shows one view at a time. If the cluster and its logs do not both fit, a swipe or a dot
// switches between them. The menu opens the space-time diagram, and one tap closes it.
import { chooseFromMore, openPage, PHONE, type Player } from "./player.js";
import { expect, test } from "./test.js";

const SHORT = { width: 390, height: 664 };

test("a swipe switches from the cluster to its logs, and a dot switches back", async ({
  browser,
}) => {
  const context = await browser.newContext({ viewport: SHORT, hasTouch: true, isMobile: true });
  const page = await context.newPage();
  await openPage(page, "./#leader-dies");
  // A smaller cluster would be drawn as a single figure.
  await page.locator("happens-before").evaluate((player: Player) => {
    player.scenario = player.scenario.replace("nodes 5", "nodes 11");
  });
  const pages = page.getByRole("group", { name: "Pages of the stage" });
  const [cluster, logs] = [pages.getByRole("button").first(), pages.getByRole("button").last()];
  await expect(cluster).toHaveAttribute("aria-current", "true");

  const cdp = await context.newCDPSession(page);
  const touch = (type: "touchStart" | "touchMove" | "touchEnd", x: number) =>
    cdp.send("Input.dispatchTouchEvent", {
      type,
      touchPoints: type === "touchEnd" ? [] : [{ x, y: 300 }],
    });
  await touch("touchStart", 330);
  for (let x = 320; x > 60; x -= 20) await touch("touchMove", x);
  await touch("touchEnd", 60);
  await expect(logs).toHaveAttribute("aria-current", "true");
  // Wait for the scrolling to finish.
  await expect(page.locator(".rack")).toBeInViewport({ ratio: 0.99 });
  await cluster.tap();
  await expect(cluster).toHaveAttribute("aria-current", "true");
  await context.close();
});

test("the menu opens the space-time diagram, and one tap closes it @long", async ({ browser }) => {
  const context = await browser.newContext({ viewport: PHONE, hasTouch: true, isMobile: true });
  const page = await context.newPage();
  await openPage(page);
  await chooseFromMore(page, "View: Space-time");
  await expect(page.locator(".space-time canvas").first()).toBeVisible();
  await page.getByRole("button", { name: "Back to the stage" }).tap();
  await expect(page.locator(".space-time")).toBeHidden();
  await expect(page.getByRole("group", { name: "Cluster" })).toBeVisible();
  await context.close();
});

test("no text covers a node @long", async ({ page }) => {
  await page.setViewportSize(PHONE);
  for (const run of ["leader-dies", "three-for-three"]) {
    await openPage(page, `./#${run}`);
    const covered = await page.locator(".stage").evaluate((stage) => {
      const words = [...stage.querySelectorAll(".caption, .under, .story, .touch-hint")].map(
        (part) => part.getBoundingClientRect(),
      );
      const nodes = stage.querySelectorAll(".node .target");
      return [...nodes].filter((node) => {
        const { left, right, top, bottom } = node.getBoundingClientRect();
        return words.some(
          (word) =>
            word.left < right && word.right > left && word.top < bottom && word.bottom > top,
        );
      }).length;
    });
    expect(covered).toBe(0);
    await page.goto("about:blank");
  }
});

test("a tap on a node opens its menu, and chooses nothing in it", async ({ browser }) => {
  const context = await browser.newContext({ viewport: PHONE, hasTouch: true, isMobile: true });
  const page = await context.newPage();
  await openPage(page);
  const player = page.locator("happens-before");
  await player.evaluate((element: Player) => element.pause());
  const text = () => player.evaluate((element: Player) => element.scenario);
  const before = await text();
  for (const name of ["n1", "n2", "n3", "n4", "n5", "c1"]) {
    await page.locator(`[data-node="${name}"] .target`).tap();
    await expect(page.getByRole("menu", { name: new RegExp(`^${name}`) })).toBeVisible();
    expect(await text()).toBe(before);
    await page.keyboard.press("Escape");
  }
  await context.close();
});

test("Escape closes the scenario's source @long", async ({ browser }) => {
  const context = await browser.newContext({ viewport: PHONE, hasTouch: true, isMobile: true });
  const page = await context.newPage();
  await openPage(page);
  const panel = page.getByRole("complementary", { name: "Scenario and checks" });
  await chooseFromMore(page, "Scenario");
  await expect(panel).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(panel).toBeHidden();
  await context.close();
});

test("a phone has the caption arrows @long", async ({ page }) => {
  await page.setViewportSize(PHONE);
  await openPage(page, "./#money-in-flight");
  await page.keyboard.press("Home");
  for (const number of [1, 2, 3]) {
    await page.getByRole("button", { name: "Next caption" }).click();
    await expect(page.getByRole("group", { name: "Captions" })).toHaveText(`${number} of 7`);
  }
});
