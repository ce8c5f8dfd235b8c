// Injecting faults by menu, command palette and touch, the descriptions of what they model, and the
// chaos form.
import type { Page } from "@playwright/test";
import { axeViolations } from "./accessibility.js";
import { openPage, PHONE, type Player } from "./player.js";
import { expect, test } from "./test.js";

const player = (page: Page) => page.locator("happens-before");
const scenario = (page: Page) => player(page).evaluate((element: Player) => element.scenario);

async function openAt(page: Page, timeUs: number) {
  await openPage(page);
  await seek(page, timeUs);
}

async function seek(page: Page, timeUs: number) {
  await player(page).evaluate((element: Player & { pause(): void }, instant) => {
    element.pause();
    element.time = instant;
  }, timeUs);
}

async function apply(page: Page, ...actions: string[]) {
  for (const action of actions) {
    await player(page).evaluate(
      (element: Player & { apply(action: string): void }, line) => element.apply(line),
      action,
    );
    await expect.poll(() => scenario(page)).toContain(action);
  }
}

/** Clicks through the open menu and its submenus. */
async function choose(page: Page, ...names: RegExp[]) {
  for (const name of names) await page.getByRole("menuitem", { name }).first().click();
}

test("each item of a node's menu adds the matching line", async ({ page }) => {
  await openAt(page, 660_000);
  for (const [steps, written] of [
    [[/^More faults/, /to sleep/], "suspend n2 for 500ms"],
    [[/^More faults/, /^Slow/], "slow n2 by 5ms"],
    [[/^More faults/, /10% fast/], "drift n2 100000ppm"],
    [[/^More faults/, /5 s back/], "step n2 by -5s"],
    [[/^More faults/, /is full/], "disk n2 full"],
  ] as const) {
    await page.keyboard.press("2");
    await choose(page, ...steps);
    expect(await scenario(page)).toContain(written);
  }
});

test("a fault says what it models, and when the protocol does not tolerate it @long", async ({
  page,
}) => {
  await openAt(page, 660_000);
  await page.keyboard.press("2");
  const about = page.locator(".menu-about");
  await expect(about).toContainText("The machine loses power");
  await expect(about).toContainText("Raft tolerates this fault.");
  await choose(page, /^More faults/);
  const wipe = page.getByRole("menuitem", { name: /^Wipe its disk/ });
  await expect(wipe).toContainText("may break the protocol");
  await wipe.hover();
  await expect(about).toContainText("Raft does not tolerate this");
  await wipe.click();
  await expect(page.locator(".toast")).toContainText("Raft does not tolerate this");
  await expect(page.locator(".row.you .note")).toHaveText("may break the protocol");
});

test("the keyboard enters and leaves submenus @long", async ({ page }) => {
  await openAt(page, 660_000);
  await page.keyboard.press("2");
  await expect(page.getByRole("menuitem").first()).toBeFocused();
  await page.keyboard.press("m");
  await page.keyboard.press("ArrowRight");
  await expect(page.getByRole("menuitem", { name: /^Kill only/ })).toBeFocused();
  await page.keyboard.press("ArrowLeft");
  await expect(page.getByRole("menuitem", { name: /^More faults/ })).toBeFocused();
  await page.keyboard.press("Enter");
  await page.keyboard.press("Escape");
  await expect(page.getByRole("menuitem", { name: /^More faults/ })).toBeFocused();
  await page.keyboard.press("Escape");
  await expect(page.getByRole("menu")).toBeHidden();
});

test("a link's loss rate can be set and reset", async ({ page }) => {
  await openAt(page, 660_000);
  await page.keyboard.press("l");
  await page.getByRole("button", { name: "n1 – n2" }).click();
  await choose(page, /^n1 → n2/, /^Lose 20% of messages/);
  expect(await scenario(page)).toContain("loss n1->n2 20%");
  await page.keyboard.press("l");
  await page.getByRole("button", { name: "n1 – n2" }).click();
  await choose(page, /^Reset loss/);
  expect(await scenario(page)).toContain("loss n1->n2 0%");
});

test("an active fault can be ended from the menu @long", async ({ page }) => {
  await openAt(page, 660_000);
  await apply(page, "slow n2 by 5ms", "drift n2 100ppm", "disk n2 full", "clog n1--n2");
  for (const [name, written] of [
    [/^Restore full speed/, "slow n2 by 0s"],
    [/^Stop the clock drift/, "drift n2 0ppm"],
    [/^Repair the disk/, "disk n2 sound"],
    [/^Heal/, "heal"],
  ] as const) {
    await page.keyboard.press("2");
    await choose(page, name);
    await expect.poll(() => scenario(page)).toContain(written);
  }
});

test("a click on the background opens the network menu @long", async ({ page }) => {
  await openAt(page, 660_000);
  const ring = await page.locator(".ring-box").boundingBox();
  if (!ring) throw new Error("there is no ring");
  await page.mouse.click(ring.x + 20, ring.y + 20);
  await choose(page, /^All links/, /^Deliver in order/);
  expect(await scenario(page)).toContain("order fifo");
});

test("every fault has a name in the palette @long", async ({ page }) => {
  await openAt(page, 660_000);
  await page.keyboard.press("Control+k");
  await page.getByRole("combobox", { name: "Command" }).fill("n4 corrupted");
  await expect(page.getByRole("dialog")).toContainText("Its checksum reveals");
  await page.keyboard.press("Enter");
  expect(await scenario(page)).toContain("disk n4 corrupts last");
});

test("chaos can be added, changed, frozen without changing the run, and removed", async ({
  page,
}) => {
  await openAt(page, 660_000);
  const before = await scenario(page);
  const digest = () => player(page).evaluate((element: Player) => element.digest);
  const past = await digest();
  await page.keyboard.press("n");
  await choose(page, /chaos/);
  const form = page.getByRole("dialog", { name: "Add chaos (random faults)" });
  await form.getByRole("slider").fill("9");
  await form.getByRole("checkbox", { name: /^crash/ }).check();
  await form.getByRole("checkbox", { name: /^link/ }).check();
  const line = "chaos intensity=9 crash link keep-majority from 661ms";
  await expect(form.locator(".would")).toHaveText(line);
  expect(await axeViolations(page, "happens-before")).toEqual([]);
  await form.getByRole("button", { name: "Add chaos" }).click();
  expect((await scenario(page)).split("\n")).toContain(line);
  expect(await digest()).toBe(past);

  const open = async () => {
    await page.keyboard.press("n");
    await choose(page, /chaos/);
  };
  await seek(page, 2_000_000);
  const chaotic = await digest();
  await open();
  await form.getByRole("button", { name: "Write out the faults" }).click();
  const frozen = await scenario(page);
  expect(frozen).toContain(`# ${line}\nat `);
  expect(frozen.split("\n").length).toBeGreaterThan(before.split("\n").length + 5);
  expect(await digest()).toBe(chaotic);
  await page.locator(".toast").getByRole("button", { name: "Undo" }).click();
  expect((await scenario(page)).split("\n")).toContain(line);

  await open();
  await form.getByRole("button", { name: "Remove chaos" }).click();
  expect(await scenario(page)).toBe(before);
});

test("hovering over a line shows what its fault models @long", async ({ page }) => {
  await openAt(page, 660_000);
  const line = page.locator(".row", { hasText: "crash leader" });
  await line.hover();
  await expect(page.locator(".told")).toContainText("The machine loses power");
  await page.mouse.move(300, 20);
  await expect(page.locator(".told")).toHaveCount(0);
  await line.getByRole("button").focus();
  await expect(page.locator(".told")).toContainText("Raft tolerates this fault.");
});

test("on a phone each menu item shows what its fault models @long", async ({ browser }) => {
  const context = await browser.newContext({ viewport: PHONE, hasTouch: true, isMobile: true });
  const page = await context.newPage();
  await openAt(page, 660_000);
  await page.locator(`[data-node="n1"] .target`).tap();
  await page.getByRole("menuitem", { name: /^More faults/ }).tap();
  await expect(page.getByRole("menuitem", { name: /^Wipe its disk/ })).toContainText(
    "Raft does not tolerate this",
  );
  expect(await axeViolations(page, "happens-before")).toEqual([]);
  await page.getByRole("menuitem", { name: /^Saving fails/ }).tap();
  expect(await scenario(page)).toContain("disk n1 fails");
  await context.close();
});

test("a node's faults are drawn, included in its label, and explained on hover @long", async ({
  page,
}) => {
  await openAt(page, 560_000);
  await apply(page, "suspend n1", "disk n4 slow by 20ms", "step n3 by -5s", "loss n1->n2 20%");
  const node = (name: string) => page.locator(`[data-node="${name}"]`);
  await expect(node("n1")).toHaveAttribute("aria-label", /paused, suspended$/);
  await expect(node("n4")).toHaveAttribute("aria-label", /disk slow by 20ms, running$/);
  await expect(node("n3")).toContainText("wall clock -5s");
  await expect(page.locator(`.ring [data-key="notes"]`)).toContainText("loss 20%");
  await expect(node("n1")).toContainText("suspended");
  const box = await page.locator(`[data-node="n4"] .target`).boundingBox();
  if (!box) throw new Error("n4 is not on stage");
  await page.mouse.move(box.x + box.width / 2, box.y + box.height / 2);
  await expect(page.locator(".told")).toContainText("a drive that is retrying");
  await expect(page.locator(".help-line")).toContainText("n4, disk slow by 20ms");
  await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
  await expect(page.locator(".menu-now")).toContainText("n4, disk slow by 20ms");
});

test("a timeline flag shows what its fault models @long", async ({ page }) => {
  await openAt(page, 560_000);
  const line = await page.locator(".timeline").boundingBox();
  if (!line) throw new Error("there is no timeline");
  // The flag of "crash leader" at 900 ms of 2 s.
  const x = line.x + 10 + (line.width - 20) * 0.45 + 6;
  await page.mouse.move(x, line.y + 17);
  await expect(page.locator(".help-line")).toContainText("crash leader: The machine loses power");
  await page.mouse.move(x, line.y - 100);
  await expect(page.locator(".help-line")).not.toContainText("The machine loses power");
});
