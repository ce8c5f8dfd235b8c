// The player's frame: how much of the window the picture gets, what opens on demand, and that
// everything without a button of its own can be reached.
import type { Page } from "@playwright/test";
import { chooseFromMore, openPage, PHONE, variants, WIDE, type Player } from "./player.js";
import { expect, test } from "./test.js";

const player = (page: Page) => page.locator("happens-before:not(.twin)");
const scenario = (page: Page) => player(page).evaluate((element: Player) => element.scenario);
const tab = (page: Page, name: string) => page.getByRole("tab", { name });
const panel = (page: Page) => page.getByRole("complementary", { name: "Scenario and checks" });

async function boxOf(page: Page, selector: string) {
  const box = await page.locator(selector).boundingBox();
  if (box === null) throw new Error(`${selector} is not visible`);
  return box;
}

test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: "reduce" }));

test("the picture gets three quarters of a wide window", async ({ page }) => {
  await openPage(page, "./#double-spend");
  expect(await boxOf(page, ".head")).toEqual({ x: 0, y: 0, width: 1280, height: 48 });
  expect(await boxOf(page, ".picture")).toEqual({ x: 0, y: 116, width: 1280, height: 620 });
  expect(await boxOf(page, ".dock")).toEqual({ x: 0, y: 736, width: 1280, height: 64 });
  await expect(page.getByRole("banner")).toHaveCount(0);
  await expect(page.locator(".actions button").first()).toHaveClass(/filled/);
  await page.getByRole("link", { name: "All scenarios" }).click();
  await expect(page.getByRole("banner").getByRole("link", { name: "Glossary" })).toBeVisible();
});

test("a phone has one main action, and the picture gets the rest", async ({ page }) => {
  await page.setViewportSize(PHONE);
  // The first screen also has an introduction and three links, so its picture is smaller.
  await openPage(page, "./");
  expect((await boxOf(page, ".picture")).height).toBeGreaterThanOrEqual(470);
  await openPage(page, "./#leader-dies");
  await expect(page.locator(".banner:visible")).toHaveCount(0);
  for (const width of [PHONE.width, 320]) {
    await page.setViewportSize({ ...PHONE, width });
    expect((await boxOf(page, ".picture")).height).toBeGreaterThanOrEqual(520);
    await expect(page.locator(".actions button")).toHaveCount(1);
    await expect(page.locator(".actions button")).toBeInViewport({ ratio: 1 });
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
  }
  await page.getByRole("button", { name: /^Checks: / }).click();
  await expect(page.getByRole("tabpanel", { name: "Checks" })).toBeVisible();
});

for (const viewport of [WIDE, PHONE])
  test(`only an overlong caption moves the picture, and nothing moves the slider: ${viewport.width} @long`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await openPage(page, "./#leader-dies");
    const long = "This caption goes on for much longer than any caption should. ".repeat(4);
    await player(page).evaluate((element: Player, words) => {
      element.scenario = `protocol raft
at 10ms say "${words}" "${words}"
at 20ms say "Look." ask "Who wins?" "The first node to time out" "The last one" "Nobody"
at 30ms crash n1
at 40ms say "Done." bears out "Nobody"
end 40ms`;
    }, long);
    const boxes = async () => [await boxOf(page, ".picture"), await boxOf(page, ".timeline-box")];
    await expect(page.getByRole("group", { name: "Captions" })).toHaveText("Start");
    const before = await boxes();
    for (const number of [1, 2, 3]) {
      await page.getByRole("button", { name: "Next caption" }).click();
      await expect(page.getByRole("group", { name: "Captions" })).toHaveText(`${number} of 3`);
      if (number === 2)
        await expect(page.getByRole("button", { name: "Nobody" })).toBeInViewport({ ratio: 1 });
      const [picture, slider] = await boxes();
      const text = await boxOf(page, number === 1 ? ".under" : ".caption");
      if (number === 1) expect(picture?.y).toBeGreaterThanOrEqual(text.y + text.height);
      else expect(picture).toEqual(before[0]);
      expect(slider).toEqual(before[1]);
    }
  });

test("the panel and the full timeline open on demand, and stay as they were left @long", async ({
  page,
}) => {
  await openPage(page, "./#leader-dies");
  await expect(panel(page)).toBeHidden();
  await tab(page, "Checks").click();
  await chooseFromMore(page, "Show the full timeline");
  await openPage(page, "./#split-brain");
  await page.reload();
  await expect(page.getByRole("tabpanel", { name: "Checks" })).toBeVisible();
  expect((await boxOf(page, ".timeline")).height).toBeGreaterThan(120);

  await tab(page, "Checks").click();
  await chooseFromMore(page, "Hide the full timeline");
  await page.reload();
  await expect(tab(page, "Checks")).toHaveAttribute("aria-selected", "false");
  await expect(panel(page)).toBeHidden();
  expect((await boxOf(page, ".picture")).height).toBe(620);
});

test("a lesson and an error open the panel, without changing the user's choice @long", async ({
  page,
}) => {
  await openPage(page, "./#course/fencing-tokens/1");
  await expect(page.getByRole("tabpanel", { name: "Lesson" })).toBeVisible();
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await page.getByRole("button", { name: "Playground tools" }).click();
  await tab(page, "Checks").click();
  await openPage(page, "./#leader-dies");
  await expect(panel(page)).toBeHidden();
  await player(page).evaluate((element: Player) => (element.scenario = "protocol raft\nnods 3\n"));
  await expect(page.locator(".errors")).toBeVisible();
  await expect(page.locator(".errors")).toContainText("nods");
});

const DIALOGS = [
  ["Send an operation", "Operations and commands"],
  ["New scenario", "New scenario"],
  ["Legend", "Legend"],
  ["Compare", "Compare"],
  ["All commands", "All commands"],
  ["Help and shortcuts", "Help and shortcuts"],
] as const;

for (const viewport of variants([WIDE, PHONE]))
  test(`the menu has every command that has no button: ${viewport.width} @long`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await openPage(page, "./#leader-dies");
    for (const [entry, name] of DIALOGS) {
      await chooseFromMore(page, entry);
      await expect(page.getByRole("dialog", { name })).toBeVisible();
      await page.keyboard.press("Escape");
    }
    for (const [entry, shown, back] of [
      ["Network faults", ".menu", "Escape"],
      ["View: Space-time", ".space-time canvas", "v"],
      ["Fork", ".fork", "d"],
      ["Projector mode", ".talk-state", "p"],
    ] as const) {
      await chooseFromMore(page, entry);
      await expect(page.locator(shown).first()).toBeVisible();
      await page.keyboard.press(back);
      await expect(page.locator(shown)).toHaveCount(0);
    }
    await chooseFromMore(page, "Write x");
    await chooseFromMore(page, "Try another seed");
    expect(await scenario(page)).toMatch(/^at \S+ c1 put x [1-9]00$/m);
    await expect(page.locator(".toast")).toContainText(/seed/i);
    await chooseFromMore(page, "Change the theme");
    await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");
    await chooseFromMore(page, "Event log");
    await expect(page.getByRole("list", { name: "Events" })).toBeAttached();
    await page.keyboard.press("Escape");
    await chooseFromMore(page, "Glossary");
    await expect(page).toHaveURL(/#glossary$/);
  });

test("fingerprints are never shown or copied, and they survive an edit @long", async ({
  page,
  context,
}) => {
  const fingerprint = /# run:|# digest:/;
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await openPage(page, "./#fencing-tokens");
  const original = await scenario(page);
  expect(original).toMatch(/# run: \w+ [0-9a-f]{10}/);
  await tab(page, "Scenario").click();
  await expect(page.locator(".rows")).toContainText(" say ");
  await expect(page.locator(".rows")).not.toContainText(fingerprint);
  await page.getByRole("button", { name: "Copy", exact: true }).click();
  const copied = await page.evaluate(() => navigator.clipboard.readText());
  expect(copied).toContain(" say ");
  expect(copied).not.toMatch(fingerprint);

  // The cursor starts at the end of the line, just after the caption's closing quote.
  await page.locator(".row .code", { hasText: "when pause of c1 say" }).click();
  const editor = page.getByRole("textbox", { name: "Scenario source" });
  await expect(editor).toBeFocused();
  await expect(editor).not.toContainText(fingerprint);
  await page.keyboard.press("ArrowLeft");
  await page.keyboard.type(" Look!");
  await expect
    .poll(() => scenario(page))
    .toBe(original.replace(/^(when pause of c1 say .*)" # run:/m, '$1 Look!" # run:'));
});

test("a long explanation of a violation does not cover the picture @long", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openPage(page, "./#overlap-is-not-enough");
  await page.locator("happens-before").evaluate((element: Player) => {
    element.time = 831_000;
  });
  const text = page.locator(".under");
  await expect(text).toContainText("ABD prevents this");
  const [above, picture] = [await text.boundingBox(), await page.locator(".picture").boundingBox()];
  expect((above?.y ?? NaN) + (above?.height ?? NaN)).toBeLessThanOrEqual((picture?.y ?? NaN) + 1);
});
