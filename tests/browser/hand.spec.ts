// Every user action, by pointer or keyboard, adds a line to the scenario, and undo removes it. The
// clock is held during the action.
import type { Page } from "@playwright/test";
import { chooseFromMore, openPage, PHONE, type Player } from "./player.js";
import { expect, test } from "./test.js";

const player = (page: Page) => page.locator("happens-before");
const scenario = (page: Page) => player(page).evaluate((element: Player) => element.scenario);
const time = (page: Page) => player(page).evaluate((element: Player) => element.time);

/** Opens the page and pauses the run at a given time. */
async function openAt(page: Page, timeUs: number) {
  await openPage(page);
  await player(page).evaluate((element: Player & { pause(): void }, instant) => {
    element.pause();
    element.time = instant;
  }, timeUs);
}

/** The lines that have been added to the scenario. */
async function added(page: Page, before: string): Promise<string[]> {
  const old = before.split("\n");
  return (await scenario(page)).split("\n").filter((line) => !old.includes(line));
}

/** A node's position in the window. */
async function centreOf(page: Page, node: string) {
  const box = await page.locator(`[data-node="${node}"] .target`).boundingBox();
  if (!box) throw new Error(`${node} is not on stage`);
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

test("the run plays and a press on Pause stops it @main", async ({ page }) => {
  await openPage(page);
  const start = await time(page);
  await expect.poll(() => time(page)).toBeGreaterThan(start);
  await page.getByRole("button", { name: "Pause", exact: true }).click();
  await expect(page.getByRole("button", { name: "Play", exact: true })).toBeVisible();
});

test("the arrows step through every caption in both directions, even between faults @long", async ({
  page,
}) => {
  await openAt(page, 0);
  const position = page.getByRole("group", { name: "Captions" });
  await expect(position).toHaveText("1 of 8");
  for (const number of [2, 3, 4, 5, 6, 7, 8]) {
    await page.getByRole("button", { name: "Next caption" }).click();
    await expect(position).toHaveText(`${number} of 8`);
  }
  await expect(page.locator(".caption")).toHaveText("Your turn.");
  await page.getByRole("button", { name: "Previous caption" }).click();
  await expect(position).toHaveText("7 of 8");
  // Jumping to the next fault does not skip a caption.
  await page.keyboard.press("Home");
  await page.keyboard.press("Shift+ArrowRight");
  await expect(position).toHaveText("2 of 8");
  await expect.poll(() => time(page)).toBeGreaterThan(0);
  expect(await time(page)).toBeLessThan(900_000);
});

test("crashing a node from its menu adds a line, and undo removes it @main", async ({ page }) => {
  await openAt(page, 660_000);
  const before = await scenario(page);
  const { x, y } = await centreOf(page, "n1");
  await page.mouse.click(x, y);
  await page.getByRole("menuitem", { name: /^Crash/ }).click();
  expect(await added(page, before)).toEqual([
    expect.stringMatching(/^at 66\d(\.\d+)?ms crash n1$/),
  ]);
  await expect(page.locator(".toast")).toContainText("crash n1 at 0.66");
  await expect(page.locator(`[data-node="n1"]`)).toHaveAttribute("aria-label", /down/);
  await page.locator(".toast").getByRole("button", { name: "Undo" }).click();
  expect(await scenario(page)).toBe(before);
  await expect(page.locator(`[data-node="n1"]`)).not.toHaveAttribute("aria-label", /down/);
});

test("the first action adds the line that its preview shows @long", async ({ page }) => {
  await openAt(page, 660_000);
  const before = await scenario(page);
  const action = page.locator(".actions button").first();
  await action.hover();
  const ghost = await page.locator(".row.ghost .code").textContent();
  await action.click();
  expect(await added(page, before)).toEqual([ghost]);
});

test("the bar follows an edit under a pointer that stays still @long", async ({ page }) => {
  await openAt(page, 660_000);
  const first = page.locator(".actions button").first();
  await first.click();
  await expect(first).toHaveText("Crash n1");
  await expect(page.locator(".actions").getByRole("button", { name: "Restart n3" })).toBeVisible();
});

test("typing in a menu jumps to the next match @long", async ({ page }) => {
  await openPage(page);
  await page.getByRole("button", { name: "More", exact: true }).click();
  await page.keyboard.type("seed");
  await expect(page.getByRole("menuitem", { name: "Try another seed" })).toBeFocused();
});

test("shortcuts still work after clicking a button that then disappears @long", async ({
  page,
}) => {
  await openAt(page, 700_000);
  const before = await scenario(page);
  await page.getByRole("button", { name: "Fork" }).click();
  await page.getByRole("button", { name: "Close", exact: true }).click();
  await page.keyboard.press("c");
  await expect(page.locator(".toast")).toContainText("crash leader");
  await page.locator(".toast").getByRole("button", { name: "Undo" }).click();
  await page.keyboard.press("z");
  await expect(page.locator(".toast")).toContainText("pause leader");
  expect(await added(page, before)).toHaveLength(1);
});

test("everything is done by keyboard alone", async ({ page }) => {
  await openAt(page, 660_000);
  const before = await scenario(page);
  // Focus the ring, move to the next node, open its menu, and choose the first item.
  await page.keyboard.press("2");
  await expect(page.getByRole("menu")).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(page.getByRole("menu")).toBeHidden();
  await page.locator(`[data-node="n1"]`).focus();
  await page.keyboard.press("ArrowRight");
  await expect(page.locator(`[data-node="n2"]`)).toBeFocused();
  await page.keyboard.press("Enter");
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("ArrowUp");
  await page.keyboard.press("Enter");
  await expect.poll(() => added(page, before)).toEqual([expect.stringMatching(/ n2$/)]);
  await expect(page.locator(`[data-node="n2"]`)).toBeFocused();
  await page.keyboard.press("Control+z");
  expect(await scenario(page)).toBe(before);
  // Step through time.
  const start = await time(page);
  await page.keyboard.press(".");
  await expect.poll(() => time(page)).toBeGreaterThan(start);
  await page.keyboard.press(",");
  await expect.poll(() => time(page)).toBeLessThanOrEqual(start);
  // Create a partition from the list.
  await page.keyboard.press("x");
  await expect(page.getByRole("dialog")).toBeVisible();
  await page.getByRole("button", { name: /^Partition: 2 of 5/ }).press("Enter");
  expect(await added(page, before)).toEqual([
    expect.stringMatching(/partition n\d n\d \| n\d n\d n\d$/),
  ]);
});

test("a check's status appears only once in its accessible text @long", async ({ page }) => {
  await openPage(page, "./#half-decides");
  await player(page).evaluate((element: Player) => element.pause());
  await expect(page.getByRole("button", { name: "Crash n1", exact: true })).toBeVisible();
  await page.getByRole("tab", { name: "Checks" }).click();
  await page.getByText("The scenario's own tests").click();
  const due = page.getByRole("listitem").filter({ hasText: "expect violated a majority" });
  await expect(due).toHaveText(/^[^,]*not due yet\s*$/);
});

test("a node's menu shows its state @long", async ({ page }) => {
  await openAt(page, 660_000);
  await page.keyboard.press("2");
  await expect(page.getByRole("menuitem").first()).toBeFocused();
  await page.keyboard.press("End");
  await expect(page.getByRole("menuitem").last()).toBeFocused();
  await page.keyboard.press("ArrowUp");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("dialog", { name: "State of n2" })).toContainText("term");
});

test("a message in flight can be dropped from the list", async ({ page }) => {
  await openAt(page, 680_000);
  const before = await scenario(page);
  await page.keyboard.press("m");
  await page.getByRole("dialog").getByRole("listitem").first().getByRole("button").click();
  await page.getByRole("menuitem", { name: /^Drop/ }).click();
  expect(await added(page, before)).toEqual([expect.stringMatching(/drop \w+->\w+ \w+ #\d+$/)]);
});

test("a link is cut in one direction @long", async ({ page }) => {
  await openAt(page, 660_000);
  const before = await scenario(page);
  await page.keyboard.press("l");
  await page.getByRole("button", { name: "n1 – n2" }).click();
  await page.getByRole("menuitem", { name: /only/ }).first().click();
  expect(await added(page, before)).toEqual([expect.stringMatching(/cut n\d->n\d$/)]);
});

test("every command has a name in the palette", async ({ page }) => {
  await openAt(page, 660_000);
  const before = await scenario(page);
  await page.keyboard.press("Control+k");
  await page.getByRole("combobox", { name: "Command" }).fill("pause n4");
  await page.keyboard.press("Enter");
  expect(await added(page, before)).toEqual([expect.stringMatching(/pause n4/)]);
});

test("single-letter keys can be switched off @long", async ({ page }) => {
  await openAt(page, 660_000);
  const before = await scenario(page);
  await page.keyboard.press("?");
  await page.getByRole("checkbox", { name: "Enable single-letter shortcuts" }).uncheck();
  await page.getByRole("dialog").getByRole("button", { name: "Close" }).click();
  await page.keyboard.press("c");
  expect(await scenario(page)).toBe(before);
  await page.reload();
  await page.keyboard.press("c");
  expect(await scenario(page)).toBe(before);
});

test("a line dragged across the stage creates a partition, and Escape cancels it", async ({
  page,
}) => {
  await openAt(page, 660_000);
  const before = await scenario(page);
  const [left, right] = [await centreOf(page, "n5"), await centreOf(page, "n2")];
  const drag = async () => {
    await page.mouse.move(left.x - 80, left.y + 90);
    await page.mouse.down();
    await page.mouse.move(left.x + 60, left.y + 90);
    await page.mouse.move(right.x + 50, right.y + 90);
  };
  await drag();
  await expect(page.locator(".cut-count")).toHaveText(["3 of 5", "2 of 5"]);
  await expect(page.locator(".cut-side")).toHaveCount(2);
  await page.keyboard.press("Escape");
  await page.mouse.up();
  expect(await scenario(page)).toBe(before);
  await drag();
  await page.mouse.up();
  expect(await added(page, before)).toEqual([
    expect.stringMatching(/partition n3 n4 \| n1 n2 n5 c1$/),
  ]);
});

test("a click on the partition line heals it", async ({ page }) => {
  await openAt(page, 660_000);
  await player(page).evaluate((element: Player & { apply(action: string): void }) =>
    element.apply("partition n3 n4 | n1 n2 n5"),
  );
  const before = await scenario(page);
  const wall = await page.locator(`.ring [data-key="walls"]`).boundingBox();
  if (!wall) throw new Error("there is no wall");
  await page.mouse.click(wall.x + 12, wall.y + wall.height / 2);
  await page.getByRole("menuitem", { name: /^Heal/ }).click();
  expect(await added(page, before)).toEqual([expect.stringMatching(/ heal$/)]);
});

test("nodes move to their side with their targets, and move back after healing @long", async ({
  page,
}) => {
  await openAt(page, 660_000);
  const home = await centreOf(page, "n3");
  await player(page).evaluate((element: Player & { apply(action: string): void }) =>
    element.apply("partition n1 n3 c1 | n2 n4 n5"),
  );
  await expect(page.locator(".ring text", { hasText: /^\d of 5$/ })).toHaveText([
    "2 of 5",
    "3 of 5",
  ]);
  const grip = await page.locator(".hb-grip").first().boundingBox();
  if (!grip) throw new Error("the wall has no grip");
  await expect.poll(async () => (await centreOf(page, "n3")).y).toBeLessThan(home.y - 100);
  const before = await scenario(page);
  await page.mouse.click(grip.x + grip.width / 2, grip.y + grip.height / 2);
  await page.getByRole("menuitem", { name: /^Heal/ }).click();
  expect(await added(page, before)).toEqual([expect.stringMatching(/ heal$/)]);
  await expect(page.locator(".ring .hb-wall")).toHaveCount(0);
  await expect.poll(async () => (await centreOf(page, "n3")).y).toBeGreaterThan(home.y - 40);
});

/** Partitions n3 and n4 from the rest, and returns the position of the line's right end. */
async function wallEnd(page: Page) {
  await player(page).evaluate((element: Player & { apply(action: string): void }) =>
    element.apply("partition n3 n4 | n1 n2 n5"),
  );
  const boxes = await Promise.all(
    (await page.locator(".hb-grip").all()).map((grip) => grip.boundingBox()),
  );
  const [, right] = boxes.toSorted((a, b) => (a?.x ?? 0) - (b?.x ?? 0));
  if (boxes.length !== 2 || !right) throw new Error("a wall has two ends");
  return { x: right.x + right.width / 2, y: right.y + right.height / 2 };
}

test("dragging the end of a partition line changes the sides, and Escape cancels it @long", async ({
  page,
}) => {
  await openAt(page, 660_000);
  const { x, y } = await wallEnd(page);
  const before = await scenario(page);
  const n2 = await centreOf(page, "n2");
  const drag = async (to: number) => {
    await page.mouse.move(x, y);
    await page.mouse.down();
    await page.mouse.move(x, (y + to) / 2);
    await page.mouse.move(x, to);
  };
  await drag(n2.y - 40);
  await expect(page.locator(".cut-count")).toHaveText(["2 of 5", "3 of 5"]);
  await expect(page.locator(`.ring [data-key="walls"]`)).toBeHidden();
  await page.keyboard.press("Escape");
  await page.mouse.up();
  expect(await scenario(page)).toBe(before);
  await expect(page.locator(`.ring [data-key="walls"]`)).toBeVisible();
  // If the sides are unchanged, no line is added.
  await drag(y - 30);
  await page.mouse.up();
  expect(await scenario(page)).toBe(before);
  await drag(n2.y - 40);
  await page.mouse.up();
  expect(await added(page, before)).toEqual([
    expect.stringMatching(/partition n1 n5 c1 \| n2 n3 n4$/),
  ]);
});

test("the end of a partition line can be dragged by touch, without choosing a tool first @long", async ({
  browser,
}) => {
  const context = await browser.newContext({ viewport: PHONE, hasTouch: true, isMobile: true });
  const page = await context.newPage();
  await openAt(page, 660_000);
  const { x, y } = await wallEnd(page);
  const before = await scenario(page);
  const n2 = await centreOf(page, "n2");
  const finger = await context.newCDPSession(page);
  const touch = (type: "touchStart" | "touchMove" | "touchEnd", at?: number) =>
    finger.send("Input.dispatchTouchEvent", {
      type,
      touchPoints: at === undefined ? [] : [{ x, y: at }],
    });
  await touch("touchStart", y);
  await touch("touchMove", (y + n2.y) / 2);
  await touch("touchMove", n2.y - 70);
  await touch("touchEnd");
  await expect
    .poll(() => added(page, before))
    .toEqual([expect.stringMatching(/partition n1 n5 c1 \| n2 n3 n4$/)]);
  await context.close();
});

test("a partition can be changed by keyboard alone, starting from its current sides @long", async ({
  page,
}) => {
  await openAt(page, 660_000);
  await wallEnd(page);
  const before = await scenario(page);
  await page.keyboard.press("n");
  await page.getByRole("menuitem", { name: "Change the partition…" }).press("Enter");
  const side = (node: string) =>
    page.getByRole("group", { name: node }).getByRole("radio", { name: "Side A" });
  await expect(side("n3")).toBeChecked();
  await expect(side("n2")).not.toBeChecked();
  await side("n2").press("Space");
  await page.getByRole("button", { name: /^Partition: 3 of 5/ }).press("Enter");
  expect(await added(page, before)).toEqual([
    expect.stringMatching(/partition n1 n5 \| n2 n3 n4$/),
  ]);
});

test("the legend explains the symbols, on a phone too @long", async ({ browser }) => {
  const context = await browser.newContext({ viewport: PHONE, hasTouch: true, isMobile: true });
  const page = await context.newPage();
  await openAt(page, 660_000);
  await chooseFromMore(page, "Legend");
  const dialog = page.getByRole("dialog", { name: "Legend" });
  for (const word of ["committed", "on disk", "heartbeat"])
    await expect(dialog.locator("svg text", { hasText: word }).first()).toBeVisible();
  await context.close();
});

test("a line with all nodes on one side writes nothing @long", async ({ page }) => {
  await openAt(page, 660_000);
  const before = await scenario(page);
  const { x, y } = await centreOf(page, "n1");
  await page.mouse.move(x - 200, y - 46);
  await page.mouse.down();
  await page.mouse.move(x + 200, y - 46, { steps: 4 });
  await page.mouse.up();
  await expect(page.locator(".toast")).toContainText("Draw a line between the nodes.");
  expect(await scenario(page)).toBe(before);
});

test("the clock is held while a menu is open, and resumes afterwards @long", async ({ page }) => {
  await openPage(page);
  const start = await time(page);
  await expect.poll(() => time(page)).toBeGreaterThan(start);
  const { x, y } = await centreOf(page, "n1");
  await page.mouse.click(x, y);
  await expect(page.locator(".clock-note")).toHaveText("on hold");
  const held = await time(page);
  // The clock stops at the last µs of a millisecond, so that a new line gets a time in whole ms.
  expect((held + 1) % 1000).toBe(0);
  await page.keyboard.press("ArrowDown");
  expect(await time(page)).toBe(held);
  await page.keyboard.press("Escape");
  await expect.poll(() => time(page)).toBeGreaterThan(held);
});

test("a client's command is sent by form and its answer is listed", async ({ page }) => {
  await openAt(page, 660_000);
  const before = await scenario(page);
  await page.keyboard.press("k");
  await page.getByRole("textbox", { name: "Value" }).fill("4242");
  await page.getByRole("button", { name: "Send" }).click();
  expect(await added(page, before)).toEqual([expect.stringMatching(/c1 put x 4242$/)]);
  await player(page).evaluate((element: Player) => {
    element.time = 3_000_000;
  });
  await page.keyboard.press("k");
  await expect(page.locator(".operations")).toContainText("put x 4242");
});

test("only clients have a menu item for sending a command @long", async ({ page }) => {
  await openPage(page, "./#fencing-tokens");
  await page.keyboard.press("k");
  await expect(page.locator("select[name=sender] option")).toHaveText(["c1", "c2"]);
});

test("on a phone a tap opens a sheet and the list draws the partition", async ({ browser }) => {
  const context = await browser.newContext({ viewport: PHONE, hasTouch: true, isMobile: true });
  const page = await context.newPage();
  await openAt(page, 660_000);
  const before = await scenario(page);
  await page.locator(`[data-node="n1"] .target`).tap();
  await page.getByRole("menuitem", { name: /^Pause for/ }).tap();
  expect(await added(page, before)).toEqual([expect.stringMatching(/pause n1 for 300ms$/)]);
  await chooseFromMore(page, "Partition the network");
  await page.getByRole("button", { name: /^Partition: / }).tap();
  expect(await added(page, before)).toHaveLength(2);
  await context.close();
});
