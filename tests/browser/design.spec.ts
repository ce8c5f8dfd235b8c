// The design editor: by mouse, keyboard and touch, with the scenario's text, and in a lesson.
import type { Locator, Page } from "@playwright/test";
import { compileCourse } from "../../scripts/build/course/compile.js";
import { axeViolations } from "./accessibility.js";
import { chooseFromMore, LOOKS, openPage, PHONE, type Player, variants } from "./player.js";
import { expect, test } from "./test.js";

const player = (page: Page) => page.locator("happens-before");
const scenario = (page: Page) => player(page).evaluate((element: Player) => element.scenario);
const pane = (page: Page) => page.getByRole("tabpanel", { name: "Design" });
const button = (within: Page | Locator, name: string) =>
  within.getByRole("button", { name, exact: true });
const group = (page: Page, name: string) => page.getByRole("group", { name, exact: true });
const adder = (page: Page, kind: string) => button(group(page, "Add a part"), kind);
const menuItem = (page: Page, name: string) => page.getByRole("menuitem", { name });
const nameField = (page: Page) => pane(page).getByRole("textbox", { name: "Name", exact: true });
const box = (page: Page, part: string) =>
  page.locator(`.ring [data-part="${part}"]:not([data-instance])`).last();
const hasLine = (page: Page, line: string) =>
  expect.poll(async () => (await scenario(page)).split("\n")).toContain(line);
const pauseAt = (page: Page, timeUs: number) =>
  player(page).evaluate((element: Player, to) => {
    element.pause();
    element.time = to;
  }, timeUs);

async function centreOf(target: Locator) {
  const { x = 0, y = 0, width = 0, height = 0 } = (await target.boundingBox()) ?? {};
  return { x: x + width / 2, y: y + height / 2 };
}

const bottomOf = (target: Locator) => target.evaluate((it) => it.getBoundingClientRect().bottom);

const isAt = (target: Locator, x: number, y: number) =>
  expect.poll(() => centreOf(target).then((at) => Math.hypot(at.x - x, at.y - y))).toBeLessThan(4);

async function newDesign(page: Page, ...kinds: string[]) {
  await openPage(page, "./#design");
  await pauseAt(page, 2_000_000);
  for (const kind of kinds) await adder(page, kind).click();
}

async function tabTo(page: Page, target: Locator, key = "Tab") {
  for (let presses = 0; presses < 80; presses += 1) {
    if (await target.evaluate((element) => element.matches(":focus"))) break;
    await page.keyboard.press(key);
  }
  await expect(target).toBeFocused();
}

test("from the first screen, ten clicks build a cached service and crash its cache @main", async ({
  page,
}) => {
  await openPage(page, "./");
  const clicks = [
    page.getByRole("link", { name: "Design your own system" }),
    adder(page, "Load balancer"),
    box(page, "app"),
    button(page, "Increase Instances"),
    button(page, "Increase Instances"),
    adder(page, "Cache"),
    adder(page, "Database"),
    button(page, "Increase Replicas"),
    box(page, "cache"),
  ];
  for (const target of clicks) await target.click();
  // The traffic has been flowing all along. The last click comes at a fixed instant, to fix the run.
  await expect(button(page, "Pause")).toBeVisible();
  await pauseAt(page, 2_000_000);
  await button(pane(page), "Crash").click();
  await hasLine(page, "request users read 90% -> gateway -> app");
  await hasLine(page, "on app read: get cache, else get db replica, fill cache");
  await hasLine(page, "on app write: put db, delete cache");
  await hasLine(page, "set app instances 3");
  await expect(button(pane(page), "Restart")).toBeVisible();

  // All 540 reads per second now reach the replica.
  await pauseAt(page, 5_000_000);
  await expect(page.locator(".caption")).toContainText("cache is down");
  await box(page, "db").click();
  const load = group(page, "db replica in the last second").getByRole("definition").first();
  await expect(load).toHaveText(/^(?:4[5-9]|5\d|6[0-3])\d\/s$/);
});

test("the keyboard adds, renames, configures, connects and removes parts @long", async ({
  page,
}) => {
  await newDesign(page);
  const activate = async (target: Locator, key?: string) => {
    await tabTo(page, target, key);
    await page.keyboard.press("Enter");
  };
  await activate(adder(page, "Database"));
  await activate(adder(page, "Queue"));
  await page.keyboard.press("Escape");
  await activate(button(pane(page), "worker"));
  await tabTo(page, nameField(page));
  await page.keyboard.type("mailer\n");
  await hasLine(page, "on mailer jobs: work");
  await expect(nameField(page)).toBeFocused();
  await tabTo(page, page.getByRole("slider", { name: "Instances" }));
  for (const key of ["ArrowRight", "ArrowRight", "ArrowRight", "Control+z"])
    await page.keyboard.press(key);
  await hasLine(page, "set mailer instances 3");
  await activate(button(page, "Connect to…"));
  await expect(menuItem(page, "app")).toBeFocused();
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await hasLine(page, "on mailer jobs: work, put db");
  await activate(button(page, "Remove mailer"));
  await hasLine(page, "on app write: put db");
  await expect(page.locator(".design-body")).toBeFocused();
  await activate(page.locator('.ring .node[tabindex="0"]'), "Shift+Tab");
  await expect(nameField(page)).toBeVisible();
});

test("a drag connects two parts, and the pane changes steps and calls", async ({ page }) => {
  await newDesign(page, "Database", "Queue");
  await box(page, "worker").dragTo(box(page, "db"));
  await hasLine(page, "on worker jobs: work, put db");
  await button(group(page, "Calls to db"), "Disconnect").click();
  await hasLine(page, "on worker jobs: work");
  await box(page, "app").click();
  await button(page, "publish to jobs").click();
  await menuItem(page, "Run in parallel").click();
  await hasLine(page, "on app write: put db and publish jobs");
  await button(group(page, "On read"), "Add a step").click();
  await menuItem(page, "publish to jobs").click();
  await hasLine(page, "on app read: get db, publish jobs");
  await page.locator('[data-call="users->app"] .hb-call').click({ force: true });
  await expect(group(page, "Calls to app")).toBeFocused();
  await box(page, "app").click();
  await group(page, "Calls to db").getByRole("checkbox", { name: "Circuit breaker" }).check();
  await hasLine(page, "set app->db breaker on");
});

test("a box is moved by mouse and keys, and keeps its place and its name in a link", async ({
  page,
  context,
}) => {
  await newDesign(page, "Database");
  const digest = () => player(page).evaluate((element: Player) => element.digest);
  const [before, start] = [await digest(), await centreOf(box(page, "db"))];
  await page.mouse.move(start.x, start.y);
  await page.mouse.down();
  await page.mouse.move(start.x - 60, start.y + 100, { steps: 3 });
  await page.mouse.up();
  await isAt(box(page, "db"), start.x - 60, start.y + 100);
  await page.locator('.ring [data-node="db"]').focus();
  await page.keyboard.press("Shift+ArrowUp");
  await button(page, "Move the box right").click();
  await isAt(box(page, "db"), start.x - 44, start.y + 84);
  await nameField(page).fill("Orders <b> v2.1");
  await page.keyboard.press("Enter");
  await hasLine(page, "# name: db Orders <b> v2.1");
  await expect(page.getByRole("textbox", { name: "Identifier" })).toHaveValue("db");
  expect(await digest()).toBe(before);

  const other = await context.newPage();
  await expect
    .poll(async () => {
      await openPage(other, page.url());
      return scenario(other);
    })
    .toBe(await scenario(page));
  await expect(other.locator('.ring [data-key="part:db"]')).toContainText("Orders <b> v2.1");
  await isAt(box(other, "db"), start.x - 44, start.y + 84);
  await button(other, "Reset the layout").click();
  expect(await scenario(other)).not.toContain("# place:");
});

test("a worker calls back, and a call's timeout has a slider @long", async ({ page }) => {
  await newDesign(page, "Queue");
  await box(page, "worker").dragTo(box(page, "app"));
  await hasLine(page, "on worker jobs: work, call app callback");
  await expect(page.locator('[data-call="worker->app"]')).toBeAttached();
  await page.getByRole("slider", { name: "Timeout" }).press("ArrowLeft");
  await hasLine(page, "set worker->app timeout 900ms");
  await button(page, "Why?").click();
  await expect(button(page.getByRole("dialog"), "Why?")).toHaveAttribute("aria-pressed", "true");
});

test("users get another mix, a spike, goals and promises", async ({ page }) => {
  await newDesign(page, "Database");
  await box(page, "users").click();
  await button(page, "Increase Share of write").click();
  await hasLine(page, "request users read 85% -> app");
  await pane(page).getByRole("checkbox", { name: "From now on" }).check();
  await button(page, "Increase Request rate").click();
  await expect(page.getByRole("spinbutton", { name: "Request rate" })).toHaveValue("700");
  expect(await scenario(page)).toMatch(/^set users rate 600\n+at \S+ set users rate 700$/m);
  await button(page, "Whole design").click();
  await button(page, "Add a goal").click();
  await menuItem(page, "Latency, p99").first().click();
  await menuItem(page, "300ms").click();
  await hasLine(page, "expect p99 < 300ms");
  await page.getByRole("checkbox", { name: "Users read their own writes" }).check();
  await hasLine(page, "expect users read their own writes");
  await button(page, "Find a failure").click();
  await expect(page.getByRole("dialog")).toContainText("p99 < 300ms");
});

test("each edit is one step of undo, and a refused edit is none", async ({ page }) => {
  await newDesign(page, "Cache");
  const before = await scenario(page);
  for (const name of ["redis", "app"]) {
    await nameField(page).fill(name);
    await page.keyboard.press("Enter");
  }
  await expect(page.locator(".toast")).toHaveText("Another part is already called app.");
  await expect(nameField(page)).toHaveValue("redis");
  await button(pane(page), "Undo").click();
  expect(await scenario(page)).toBe(before);
  await expect(nameField(page)).toHaveValue("cache");
  await button(pane(page), "Undo").click();
  await expect(box(page, "cache")).toBeHidden();
  await button(pane(page), "Redo").click();
  await expect(page).toHaveURL(/#1=/);
  await page.reload();
  await expect(button(pane(page), "cache")).toBeVisible();
});

test("a reload right after an edit keeps the edit", async ({ page }) => {
  await newDesign(page, "Cache");
  await expect(page).toHaveURL(/#1=/);
  // The page reloads itself, so that no timer can fire between the click and the reload.
  await page.evaluate(() =>
    window.addEventListener("click", () => {
      window.location.reload();
      setTimeout(() => console.log("still here"), 1000);
    }),
  );
  // The server answers late, so the old page has time to finish what the edit began.
  const stayed = page.waitForEvent("console", (message) => message.text() === "still here");
  await page.route("./", (route) => stayed.then(() => route.continue()));
  await Promise.all([page.waitForEvent("load"), adder(page, "Database").click()]);
  await expect(button(pane(page), "db Database")).toBeVisible();
});

test("the editor follows the text, and waits while that has errors @long", async ({ page }) => {
  await newDesign(page);
  await box(page, "app").click();
  const type = async (line: string) => {
    await page.keyboard.press("t");
    await page.locator(".cm-content").press("Control+End");
    await page.keyboard.insertText(`${line}\n`);
    await page.getByRole("tab", { name: "Design" }).click();
  };
  await type("set app instances 4 # one spare");
  await expect(page.getByRole("spinbutton", { name: "Instances" })).toHaveValue("4");
  await button(page, "Increase Instances").click();
  await hasLine(page, "set app instances 5 # one spare");
  await type("part lonely cache");
  await expect(pane(page)).toContainText("text has errors");
  await adder(page, "Database").click();
  expect(await scenario(page)).not.toContain("database");
  await button(page, "Show the errors").click();
  await expect(page.locator("#text-errors")).toContainText("lonely is not connected");
  await page.getByRole("tab", { name: "Design" }).click();
  await button(page, "Discard the text").click();
  await adder(page, "Database").click();
  await hasLine(page, "part db database");
});

test("ready designs, New scenario and the settings all know designs", async ({ page }) => {
  await newDesign(page);
  const fresh = await scenario(page);
  await pane(page)
    .getByRole("button", { name: /^Product pages/ })
    .click();
  await expect(page).toHaveURL(/#product-pages$/);
  await expect(group(page, "Parts")).toContainText("mailer");
  await chooseFromMore(page, "New scenario");
  await page
    .getByRole("dialog")
    .getByRole("button", { name: /own system/i })
    .click();
  await expect.poll(() => scenario(page)).toBe(fresh);
  await expect(pane(page)).toBeVisible();
  await page.getByRole("tab", { name: "Settings" }).click();
  await expect(page.locator('[data-setting="latency"] input').first()).toHaveValue("0.25");
  await expect(page.locator('[data-setting="nodes"]')).toHaveCount(0);
});

test("a lesson's challenge is solved in the editor", async ({ page }) => {
  const body = `export default ${JSON.stringify(compileCourse("tests/browser/design-course").course)}`;
  await page.route(/course-content/, (route) =>
    route.fulfill({ contentType: "text/javascript", body }),
  );
  await openPage(page, "./#course/slow-reads");
  await adder(page, "Cache").click();
  await expect(nameField(page)).toHaveValue("cache");
  await pauseAt(page, 3_000_000);
  await expect(page.locator(".panel")).toContainText("The cache holds all ten keys.", {
    useInnerText: true,
  });
  await expect(page).toHaveURL(/#course\/slow-reads$/);
});

test.describe("on a phone", () => {
  test.use({ viewport: PHONE, hasTouch: true, isMobile: true });

  test("taps add, configure and crash a part", async ({ page }) => {
    await openPage(page, "./");
    await button(page, "More").tap();
    await menuItem(page, "Site").tap();
    await menuItem(page, "Design").tap();
    await adder(page, "Database").tap();
    await box(page, "db").tap();
    await button(page, "Increase Replicas").tap();
    await hasLine(page, "on app read: get db replica");
    await button(page, "Other faults").tap();
    await menuItem(page, "Crash db-primary").tap();
    await expect(button(pane(page), "Restart")).toBeVisible();
    await button(pane(page), "Whole design").tap();
    await button(pane(page), "Add a part").tap();
    await menuItem(page, "Cache").tap();
    await hasLine(page, "part cache cache");
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(PHONE.width);
  });

  test("a finger moves the selected box, and the plots are above the Add row @long", async ({
    page,
    context,
  }) => {
    await newDesign(page, "Database");
    expect(await bottomOf(page.locator('[data-key="panel:1"]'))).toBeLessThan(
      await bottomOf(page.locator(".picture")),
    );
    const { x, y } = await centreOf(box(page, "db"));
    const touch = await context.newCDPSession(page);
    await touch.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [{ x, y }] });
    for (const by of [20, 60, 100])
      await touch.send("Input.dispatchTouchEvent", {
        type: "touchMove",
        touchPoints: [{ x: x + by, y }],
      });
    await touch.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
    await isAt(box(page, "db"), x + 100, y);
  });
});

for (const [colorScheme, viewport] of variants(LOOKS))
  test(`axe finds nothing in the editor: ${colorScheme}, ${viewport.width} px`, async ({
    page,
  }) => {
    await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
    await page.setViewportSize(viewport);
    await newDesign(page, "Cache", "Database", "Region");
    const check = async () => expect(await axeViolations(page)).toEqual([]);
    await box(page, "app").click();
    await pane(page).getByText("More settings").first().click();
    await check();
    await button(page, "Whole design").click();
    await check();
    await button(pane(page), "users").click();
    await check();
  });
