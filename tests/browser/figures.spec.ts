// A lead figure on the page and in the widget: its size, and acting on what it draws.
import { readFile } from "node:fs/promises";
import type { Locator, Page } from "@playwright/test";
import { CATALOGUE } from "../../scripts/lib/engine.mjs";
import { openPage, PHONE, showTab, type Player } from "./player.js";
import { openHost, RAFT } from "./tag.js";
import { expect, test } from "./test.js";

const SCENARIO = "poison-message";
/** The broker b1 is delivering a message to the consumer n1, virtual µs. */
const DELIVERING_US = 1_200_000;
/** No check is violated yet, so the figure has all of the space. */
const EARLY_US = 400_000;

const player = (page: Page) => page.locator("happens-before");
const scenario = (page: Page) => player(page).evaluate((element: Player) => element.scenario);
const node = (page: Page, name: string) => page.locator(`[data-node="${name}"]`);
const label = (page: Page) => page.locator(".ring text", { hasText: /^m1, try \d$/ }).first();

async function openFigure(page: Page, timeUs = DELIVERING_US) {
  await openPage(page, `./#${SCENARIO}`);
  await player(page).evaluate((element: Player, instant) => {
    element.pause();
    element.time = instant;
  }, timeUs);
}

async function boxOf(found: Locator) {
  const box = await found.boundingBox();
  if (!box) throw new Error("The element is not visible.");
  const { x, y, width, height } = box;
  return { ...box, right: x + width, bottom: y + height, cx: x + width / 2, cy: y + height / 2 };
}

async function drag(page: Page, from: [number, number], to: [number, number]) {
  await page.mouse.move(...from);
  await page.mouse.down();
  await page.mouse.move(...to, { steps: 3 });
}

/** Measures the drawings relative to their container. */
const measure = (stage: Locator) =>
  stage.evaluate((box) => {
    const texts = [...box.querySelectorAll("text")].filter((text) => text.checkVisibility());
    const ring = box.querySelector<SVGSVGElement>(".ring");
    const isLegible = texts.every((text) => {
      const { a: across = 0, d: down = 1 } = text.getScreenCTM() ?? {};
      const size = Number.parseFloat(getComputedStyle(text).fontSize) * down;
      return size > 11.95 && Math.abs(across - down) < 0.01;
    });
    return {
      scale: Math.round((ring?.getScreenCTM()?.a ?? 0) * 100) / 100,
      fillsWidth: Math.abs((ring?.getBoundingClientRect().width ?? 0) - box.clientWidth) < 2,
      scrolls: box.scrollHeight > box.clientHeight + 1 || box.scrollWidth > box.clientWidth + 1,
      isLegible: texts.length > 5 && isLegible,
    };
  });
const REAL_SIZE = { scale: 1, fillsWidth: true, scrolls: false, isLegible: true };

test("a figure is laid out again whenever its container changes size", async ({ page }) => {
  await openFigure(page, EARLY_US);
  const fit = () => measure(page.locator(".picture"));
  expect(await fit()).toEqual(REAL_SIZE);
  await node(page, "b1").focus();
  await showTab(page, "scenario");
  await expect.poll(fit).toEqual(REAL_SIZE);
  await expect(node(page, "b1")).toBeFocused();
  await page.setViewportSize({ width: 1150, height: 640 });
  await expect.poll(fit).toEqual(REAL_SIZE);
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.keyboard.press("p");
  await expect.poll(async () => (await fit()).scale).toBeGreaterThan(1.3);
  expect(await fit()).toMatchObject({ scrolls: false, isLegible: true });
});

test("each run of a comparison has a figure of its own size @long", async ({ page }) => {
  await openFigure(page, EARLY_US);
  await page.keyboard.press("d");
  await expect(page.locator(".ring [data-node=b1]")).toHaveCount(2);
  for (const picture of await page.locator(".picture").all())
    await expect.poll(() => measure(picture)).toEqual(REAL_SIZE);
});

test("a figure that cannot fit scrolls, and the keyboard brings a node into view @long", async ({
  page,
}) => {
  await page.setViewportSize(PHONE);
  await openFigure(page);
  await page.locator(".picture").evaluate((box) => box.style.setProperty("height", "160px"));
  await expect
    .poll(() => measure(page.locator(".picture")))
    .toMatchObject({ scale: 1, scrolls: true, isLegible: true });
  await node(page, "c1").focus();
  const last = node(page, "n1").locator(".target");
  await expect(last).not.toBeInViewport();
  for (let presses = 0; presses < 2; presses += 1) {
    await page.keyboard.press("ArrowLeft");
    await expect(page.locator(".node:focus .target")).toBeInViewport();
  }
});

test("a node's whole box is its target, and its focus ring @long", async ({ page }) => {
  await openFigure(page);
  const body = await boxOf(node(page, "b1").locator(".body rect").first());
  await page.keyboard.press("Tab");
  await node(page, "b1").focus();
  const ring = await boxOf(node(page, "b1").locator(".focus"));
  expect(ring.width - body.width).toBeCloseTo(8, -1);
  expect(ring.height - body.height).toBeCloseTo(8, -1);
  // A part that is drawn over the box does not take the click.
  const card = await boxOf(page.locator(".ring text", { hasText: /^m3$/ }).first());
  for (const [x, y] of [
    [body.x + 6, body.bottom - 6],
    [card.cx, card.cy],
  ] as const) {
    await page.mouse.click(x, y);
    await expect(page.getByRole("menu", { name: /^b1/ })).toBeVisible();
    await page.keyboard.press("Escape");
  }
  await expect(node(page, "b1")).toBeFocused();
  await page.keyboard.press("Enter");
  await page
    .getByRole("menuitem", { name: /^Crash/ })
    .first()
    .press("Enter");
  await expect(node(page, "b1")).toHaveAccessibleName(/down/);
});

test("a message is clicked by its label or its dot, and dropped by a drag", async ({ page }) => {
  await openFigure(page);
  const text = await boxOf(label(page));
  const dot = await boxOf(page.locator('.ring [data-key="paths"] > circle[r="5"]').first());
  for (const [x, y] of [
    [text.x + 1, text.cy],
    [text.right - 1, text.cy],
    [dot.cx, dot.cy],
  ] as const) {
    await page.mouse.click(x, y);
    await expect(page.getByRole("menu", { name: /^b1->n1 / })).toBeVisible();
    await page.keyboard.press("Escape");
  }
  await drag(page, [text.cx, text.cy], [text.cx + 40, text.cy]);
  await expect(page.locator(".grab-tool")).toContainText("delay b1->n1");
  await page.mouse.move(text.cx, text.cy + 120);
  await page.mouse.up();
  expect(await scenario(page)).toMatch(/ drop b1->n1 /);
});

test("a link can be clicked anywhere along its arrow @long", async ({ page }) => {
  await openFigure(page, 0);
  // The points of each arrow that are outside every box.
  const points = await page.locator('[data-key="arrows"] path.hb-wire').evaluateAll((paths) =>
    paths.flatMap((path) => {
      if (!(path instanceof SVGPathElement)) return [];
      const targets = [...(path.ownerSVGElement?.querySelectorAll(".target") ?? [])];
      const boxes = targets.map((target) => target.getBoundingClientRect());
      return [0.25, 0.5, 0.75]
        .map((share) => path.getPointAtLength(share * path.getTotalLength()))
        .map(({ x, y }) => new DOMPoint(x, y).matrixTransform(path.getScreenCTM() ?? undefined))
        .filter(({ x, y }) =>
          boxes.every((box) => x < box.left || x > box.right || y < box.top || y > box.bottom),
        )
        .map(({ x, y }) => ({ x, y }));
    }),
  );
  expect(points.length).toBeGreaterThan(3);
  for (const { x, y } of points) {
    await page.mouse.click(x, y);
    await expect(page.getByRole("menu", { name: /b1.*[cn]1|[cn]1.*b1/ })).toBeVisible();
    await page.keyboard.press("Escape");
  }
});

test("a line between two boxes partitions the network, and one across a panel does not @long", async ({
  page,
}) => {
  await openFigure(page);
  const before = await scenario(page);
  const producer = await boxOf(node(page, "c1").locator(".target"));
  const broker = await boxOf(node(page, "b1").locator(".target"));
  const x = (producer.right + broker.x) / 2;
  const panel = await boxOf(page.locator('.ring [data-key="panel:0"]'));
  await drag(page, [x, panel.cy], [x, panel.y - 60]);
  await page.mouse.up();
  expect(await scenario(page)).toBe(before);
  await drag(page, [x, panel.y - 20], [x, panel.y - 90]);
  await expect(page.locator(".cut-side")).toHaveCount(1);
  await page.mouse.up();
  expect(await scenario(page)).toMatch(/ partition c1 \| /);
  await expect(page.locator(".ring .hb-wall")).toHaveCount(1);
});

test("screen readers get the figure's description instead of its parts", async ({ page }) => {
  await openFigure(page);
  const figure = page.getByRole("img", { name: /^Figure/ });
  await expect(figure).toHaveAccessibleName(/Broker b1.*m1 \(violation\)/);
  await player(page).evaluate((element: Player) => (element.time = 0));
  await expect(figure).not.toHaveAccessibleName(/violation/);
  expect(await page.locator(".ring").ariaSnapshot()).not.toMatch(/- text: .*Dead-letter/);
});

for (const reducedMotion of ["no-preference", "reduce"] as const) {
  test(`parts never slide after a seek, and during playback ${reducedMotion === "reduce" ? "not with reduced motion" : "they do"} @long`, async ({
    page,
  }) => {
    await page.emulateMedia({ reducedMotion });
    await openFigure(page, 0);
    const slides = await player(page).evaluate(async (element: Player) => {
      let count = 0;
      for (let timeUs = 100_000; timeUs < 900_000; timeUs += 100_000) {
        element.time = timeUs;
        await new Promise((resolve) => requestAnimationFrame(resolve));
        for (const part of element.shadowRoot?.querySelectorAll(".hb-part") ?? [])
          count += part.getAnimations().length;
      }
      return count;
    });
    expect(slides).toBe(0);
    const duration = reducedMotion === "reduce" ? "0s" : "0.16s";
    await expect(page.locator(".ring .hb-part").first()).toHaveCSS("transition-duration", duration);
  });
}

test("on a phone the figure fits, and a tap on a box opens its menu @long", async ({ browser }) => {
  const context = await browser.newContext({ viewport: PHONE, hasTouch: true, isMobile: true });
  const page = await context.newPage();
  await openFigure(page, EARLY_US);
  expect(await measure(page.locator(".picture"))).toEqual(REAL_SIZE);
  await expect(page.locator(".ring")).toBeInViewport({ ratio: 1 });
  const { x, y } = await boxOf(node(page, "b1").locator(".target"));
  await page.touchscreen.tap(x + 30, y + 12);
  await expect(page.getByRole("menu", { name: /^b1/ })).toBeVisible();
  await context.close();
});

test("an exported picture has the layout of the page @long", async ({ page }) => {
  await openFigure(page);
  const places = await page
    .locator(".ring .hb-part")
    .evaluateAll((parts) => parts.map((part) => part.getAttribute("transform")));
  expect(places.length).toBeGreaterThan(4);
  await page.getByRole("button", { name: "Share this run" }).click();
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save as SVG" }).click();
  const file = await readFile(await (await download).path(), "utf8");
  const saved = [...file.matchAll(/class="hb-part" transform="([^"]+)"/g)];
  expect(saved.map(([, place]) => place)).toEqual(places);
});

test("the widget shows a whole picture at every width, and is not much taller than that", async ({
  page,
}) => {
  const figure = CATALOGUE.find(({ name }) => name === "work-queue")?.text ?? "";
  const tags = [figure, RAFT].map(
    (text) =>
      `<happens-before at="1200ms"><pre>${text.replaceAll("<", "&lt;")}</pre></happens-before>`,
  );
  await page.setViewportSize({ width: 320, height: 1600 });
  const complaints = await openHost(page, `<style>body{margin:0}</style>${tags.join("")}`);
  const [first, second] = [player(page).first(), player(page).last()];
  for (const width of [320, 480, 688, 900, 390]) {
    await page.setViewportSize({ width, height: 1600 });
    await expect.poll(() => measure(first.locator(".stage"))).toEqual(REAL_SIZE);
    await expect
      .poll(() => measure(second.locator(".stage")))
      .toMatchObject({ scrolls: false, isLegible: true });
    await expect(second.locator(".ring")).toBeInViewport({ ratio: 0.99 });
    for (const tag of [first, second]) expect((await boxOf(tag)).height).toBeLessThan(680);
  }
  expect(complaints).toEqual([]);
});
