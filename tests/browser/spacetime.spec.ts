// The space-time view: switching to it, selecting events by pointer and keyboard, causal relations,
// timestamps, and lazy loading.
import type { Page } from "@playwright/test";
import { axeViolations } from "./accessibility.js";
import { chooseFromMore, LOOKS, openPage, type Player } from "./player.js";
import { expect, test } from "./test.js";

/** The part of the engine that these tests call directly. */
interface Asked extends Player {
  readonly session: {
    read<T>(question: (engine: EngineAsked) => T): T | undefined;
  };
  seek(timeUs: number): void;
  pause(): void;
}
interface EngineAsked {
  event_words(event: number): string;
  relation(a: number, b: number): { word: string; sentence: string; receives: number[] };
  stamp(kind: string, event: number): string;
  cuts(): { number: number }[];
}

const player = (page: Page) => page.locator("happens-before");
const diagram = (page: Page) => page.getByRole("application", { name: "Space-time diagram" });
const said = (page: Page) => page.locator(".spacetime-said [role=status]");
const time = (page: Page) => player(page).evaluate((element: Player) => element.time);
/** The number of the chosen event, or of the one that it is compared with. */
const chosen = async (page: Page, which: "event" | "first" = "event") =>
  Number(await diagram(page).getAttribute(`data-${which}`));

/** Opens a run in the space-time view, paused at a given time. */
async function openAt(page: Page, name: string, timeUs: number) {
  await openPage(page, `./#${name}`);
  await player(page).evaluate((element: Asked, to) => {
    element.pause();
    element.seek(to);
  }, timeUs);
  await switchTo(page, "Space-time");
  await expect(diagram(page)).toBeVisible();
}

const switchTo = (page: Page, view: string) => chooseFromMore(page, `View: ${view}`);

test("the menu switches to the diagram at the same time, and a key switches back @main", async ({
  page,
}) => {
  await openPage(page);
  // Opening the menu moves the run to the end of its millisecond, so start there.
  const before = 445_999;
  await player(page).evaluate((element: Asked, timeUs) => {
    element.pause();
    element.seek(timeUs);
  }, before);
  await expect(diagram(page)).toHaveCount(0);
  await switchTo(page, "Space-time");
  await expect(diagram(page)).toBeVisible();
  await expect(page.getByRole("group", { name: "Cluster" })).toBeHidden();
  expect(await time(page)).toBe(before);
  await page.keyboard.press("v");
  await expect(diagram(page)).toHaveCount(0);
  await expect(page.getByRole("group", { name: "Cluster" })).toBeVisible();
  await page.keyboard.press("v");
  await expect(diagram(page)).toBeVisible();
});

test("the run plays in either view, and the bar's actions add their lines @long", async ({
  page,
}) => {
  await openPage(page);
  await switchTo(page, "Space-time");
  await expect(diagram(page)).toBeVisible();
  const before = await time(page);
  await expect.poll(() => time(page)).toBeGreaterThan(before + 20_000);
  await page.keyboard.press("c");
  const text = () => player(page).evaluate((element: Player) => element.scenario);
  await expect.poll(text).toMatch(/^at \d+ms crash leader$/m);
  await expect(diagram(page)).toBeVisible();
});

test("the view's code is fetched when it is first opened @long", async ({ page }) => {
  const asked: string[] = [];
  page.on("request", (request) => asked.push(request.url()));
  await openPage(page);
  await page.waitForLoadState("networkidle");
  const before = asked.length;
  await switchTo(page, "Space-time");
  await expect(diagram(page)).toBeVisible();
  expect(asked.slice(before).some((url) => url.endsWith(".js"))).toBe(true);
});

test("the keyboard selects an event, and moves along its lane or across a message @long", async ({
  page,
}) => {
  await openAt(page, "first-election", 300_000);
  await diagram(page).focus();
  await page.keyboard.press("Enter");
  await expect(said(page)).toContainText("happened before it");
  const words = (event: number) =>
    player(page).evaluate(
      (element: Asked, id) => element.session.read((engine) => engine.event_words(id)),
      event,
    );
  const first = await chosen(page);
  await expect(said(page)).toContainText((await words(first)) ?? "?");
  await page.keyboard.press("ArrowLeft");
  const second = await chosen(page);
  expect(second).toBeLessThan(first);
  await expect(said(page)).toContainText((await words(second)) ?? "?");
  await page.keyboard.press("Enter");
  await expect(said(page)).toContainText("It happened before");
  await page.getByRole("button", { name: "Past", exact: true }).click();
  await expect(said(page)).toContainText("happened before it");
  await diagram(page).focus();
  await page.keyboard.press("Escape");
  await expect(said(page)).toHaveText("");
});

test("two selected events show the engine's relation: before, after or concurrent", async ({
  page,
}) => {
  await openAt(page, "first-election", 300_000);
  await diagram(page).focus();
  await page.keyboard.press("Enter");
  await page.keyboard.press("Shift+Enter");
  const words = new Set<string>();
  const left = Array.from({ length: 5 }, () => "ArrowLeft");
  const keys = [left, "ArrowUp", "ArrowDown", "ArrowDown", left, "ArrowUp", left, "ArrowDown"];
  for (const key of keys.flat()) {
    await page.keyboard.press(key);
    const [a, b] = [await chosen(page, "first"), await chosen(page)];
    if (a === b) continue;
    const relation = await player(page).evaluate(
      (element: Asked, [one = 0, other = 0]) =>
        element.session.read((engine) => engine.relation(one, other)),
      [a, b],
    );
    words.add(relation?.word ?? "");
    await expect(said(page)).toHaveText(relation?.sentence ?? "?");
  }
  expect([...words]).toContain("after");
  expect([...words]).toContain("concurrent");
});

test("a click selects an event, and Shift adds a second one @long", async ({ page }) => {
  test.slow();
  await openAt(page, "first-election", 300_000);
  const box = await diagram(page).boundingBox();
  if (box === null) throw new Error("no diagram");
  /** Scans horizontally at a given height until an event is under the pointer. */
  const find = async (height: number, from: number) => {
    for (let x = from; x < box.width - 30; x += 6) {
      for (let dy = -30; dy <= 30; dy += 10) {
        await page.mouse.move(box.x + x, box.y + box.height * height + dy);
        if ((await diagram(page).getAttribute("data-under")) === "event") return x;
      }
    }
    throw new Error("no event found");
  };
  const x = await find(0.3, 200);
  await page.mouse.down();
  await page.mouse.up();
  await expect(said(page)).toContainText("happened before it");
  await find(0.6, x + 40);
  await page.keyboard.down("Shift");
  await page.mouse.down();
  await page.mouse.up();
  await page.keyboard.up("Shift");
  await expect(said(page)).toContainText(/happened before|concurrent/);
  expect(await chosen(page, "first")).not.toBe(await chosen(page));
});

test("an event's description shows each of the three kinds of timestamp", async ({ page }) => {
  await openAt(page, "first-election", 300_000);
  await diagram(page).focus();
  await page.keyboard.press("Enter");
  const event = await chosen(page);
  for (const [name, kind] of [
    ["Lamport clocks", "lamport"],
    ["Vector clocks", "vector"],
    ["Hybrid clocks", "hlc"],
  ] as const) {
    await page.getByRole("combobox", { name: "Timestamps" }).selectOption({ label: name });
    const stamp = await player(page).evaluate(
      (element: Asked, [id, of]) => element.session.read((engine) => engine.stamp(of, id)) ?? "",
      [event, kind] as const,
    );
    expect(stamp).not.toBe("");
    await expect(said(page)).toContainText(stamp);
  }
});

test("a snapshot of the bank is a cut through its lanes", async ({ page }) => {
  await openAt(page, "money-in-flight", 400_000);
  const cuts = await player(page).evaluate(
    (element: Asked) => element.session.read((engine) => engine.cuts()) ?? [],
  );
  expect(cuts).toHaveLength(1);
});

test("a click on the time axis seeks @long", async ({ page }) => {
  await openAt(page, "first-election", 300_000);
  const box = await diagram(page).boundingBox();
  if (box === null) throw new Error("no diagram");
  await page.mouse.click(box.x + 200, box.y + box.height - 8);
  expect(await time(page)).toBeLessThan(300_000);
});

test("the view requests no frames while paused @long", async ({ page }) => {
  await openAt(page, "first-election", 300_000);
  // The test counts time in its own frames, and ignores the first few while the view settles.
  const frames = await page.evaluate(
    () =>
      new Promise<number>((resolve) => {
        let [count, left] = [0, 90];
        const request = window.requestAnimationFrame.bind(window);
        window.requestAnimationFrame = (callback) => {
          count += 1;
          return request(callback);
        };
        const tick = () => {
          left -= 1;
          if (left === 60) count = 0;
          if (left === 0) resolve(count);
          else request(tick);
        };
        request(tick);
      }),
  );
  expect(frames).toBe(0);
});

for (const [colorScheme, viewport] of LOOKS) {
  test(`axe finds nothing in the diagram: ${colorScheme}, ${viewport.width} wide @long`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
    await openPage(page, "./#first-election");
    await page.keyboard.press("v");
    await expect(diagram(page)).toBeVisible();
    await diagram(page).focus();
    await page.keyboard.press("Enter");
    expect(await axeViolations(page)).toEqual([]);
    const scroll = await page.evaluate(() => document.documentElement.scrollWidth);
    expect(scroll).toBeLessThanOrEqual(viewport.width);
  });
}
