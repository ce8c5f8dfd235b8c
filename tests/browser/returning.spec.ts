// A person who leaves and returns finds their place and their work.
import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { choose, downloaded, exportWork, fileOf, importWork } from "./files.js";
import { openPage, type Player, runCommand } from "./player.js";
import { expect, test } from "./test.js";

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const link = (page: Page, name: string | RegExp) => page.getByRole("link", { name }).first();
const player = (page: Page) => page.locator("happens-before:not(.twin)");
const storedFile = (path: string) => fileOf("a.json", readFileSync(`tests/stored/${path}`));

async function returnHome(page: Page) {
  await page.goto("about:blank");
  await openPage(page, "./");
}

async function addDatabase(page: Page) {
  await openPage(page, "./#design");
  await page.getByRole("group", { name: "Add a part" }).getByText("Database").click();
  await expect(button(page, "saved in this browser")).toBeVisible();
}

test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: "reduce" }));

test("Continue leads to the step that was left, in its route or assignment", async ({ page }) => {
  await openPage(page, "./");
  await expect(link(page, "Start the course")).toBeVisible();
  for (const address of ["#route/essentials/quorums/2", "#route/Week%203:paxos,flp/flp/2"]) {
    await openPage(page, `./${address}`);
    await page.locator(".stop.current").waitFor();
    await returnHome(page);
    await link(page, "Continue the course").click();
    await expect(page).toHaveURL((url) => url.hash === address);
  }
  await page.goto("./#course");
  await expect(page.locator(".latest-place")).toContainText("Week 3");
  await expect(page.locator(".lead-route .button")).toHaveAttribute(
    "href",
    "#route/essentials/quorums/2",
  );
});

test("a finished route is graded on its own steps", async ({ page }) => {
  await page.goto("./#teachers/essentials");
  await choose(page, "Choose files", storedFile("progress-1/essentials-12.json"));
  const total = page.getByRole("button", { name: /Whole assignment/ });
  await expect(total).toHaveAccessibleDescription(/ of 21 passed/);
  await total.click();
  await expect(page.locator(".learner")).toContainText("shows 12 of 12 lessons as done");
});

test("one file moves progress, programs and designs, and a teacher's has only the course", async ({
  page,
}) => {
  await addDatabase(page);
  await openPage(page, "./#own-node");
  await page.getByRole("textbox", { name: "The node's JavaScript" }).press("ControlOrMeta+Home");
  await page.keyboard.type("// mine\n");
  await page.goto("./#course");
  await importWork(page, storedFile("progress-1/essentials-12.json"));
  const file = await exportWork(page);
  await page.goto("./#route/Week:quorums");
  await link(page, /hand in/i).click();
  const handedIn = String((await downloaded(page, "Save the file")).buffer);
  expect(handedIn).toContain("quorums/");
  expect(handedIn).not.toMatch(/part db|\/\/ mine/);

  await page.evaluate(() => localStorage.clear());
  await page.reload();
  await importWork(page, file);
  await expect(page.getByRole("status")).toContainText("31 tasks, 1 program and 1 design");
  await expect(page.locator(".stages li.done")).toHaveCount(12);
  await openPage(page, "./#design");
  await expect(button(page, "db Database")).toBeVisible();
  await page.goto("./#own-node");
  await expect(page.getByRole("textbox", { name: "The node's JavaScript" })).toContainText(
    "// mine",
  );
});

test("a browser that may delete the work is asked not to, and the user is told once", async ({
  page,
}) => {
  const asked: string[] = [];
  const warning = page
    .getByRole("complementary", { name: "Your work" })
    .filter({ hasText: "may delete it" });
  const refuse = () =>
    page.evaluate(() => {
      navigator.storage.persist = async () => Boolean(console.info("persist"));
    });
  page.on("console", (message) => {
    if (message.text() === "persist") asked.push("persist");
  });
  for (const visit of [1, 2]) {
    await page.goto("about:blank");
    await openPage(page, "./#design");
    await refuse();
    await page.getByRole("group", { name: "Add a part" }).getByText("Cache").click();
    await expect.poll(() => asked).toHaveLength(visit);
    await page.goto("./#glossary");
    await page.locator(".entry").first().waitFor();
    await expect(warning).toHaveCount(visit === 1 ? 1 : 0);
    if (visit === 1) await warning.getByRole("link", { name: "Export your work" }).click();
    if (visit === 1) await expect(page.getByRole("checkbox")).toBeChecked();
  }
});

test("a reload keeps the run beside this one, and Undo", async ({ page }) => {
  await openPage(page);
  await page.keyboard.press("d");
  await player(page).evaluate((it: Player) => it.apply("crash n5"));
  await expect(page).toHaveURL(/#1=/);
  await page.reload();
  await expect(page.locator(".fork")).toContainText("Original");
  await page.keyboard.press("ControlOrMeta+z");
  await expect
    .poll(() => player(page).evaluate((it: Player) => it.scenario))
    .not.toContain("crash n5");
});

test("a link opens in the view in which it was made", async ({ page }) => {
  await openPage(page);
  await page.keyboard.press("v");
  await page.locator(".spacetime-field").waitFor();
  await page.getByRole("button", { name: /^Share/ }).click();
  const field = page.getByRole("textbox", { name: "Link to this run" });
  await expect(field).toHaveValue(/#1=/);
  const address = await field.inputValue();
  await page.goto("about:blank");
  await openPage(page, address);
  await expect(page.locator(".spacetime-field")).toBeVisible();
});

test("a reload keeps the checker's file, and Back keeps the glossary's search", async ({
  page,
}) => {
  const history =
    "{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :ok, :f :write, :value 1}\n";
  await page.goto("./#history");
  await choose(page, "Choose a file…", fileOf("mine.edn", history));
  await page.waitForFunction(() => window.history.state !== null);
  await page.reload();
  await expect(page.locator("happens-before-history")).toContainText(/mine\.edn.*linearizable/is);

  await page.goto("./#glossary");
  await page.getByRole("searchbox").fill("quorum");
  await page.locator(".entry .link-row a").first().click();
  await page.locator(".page").waitFor({ state: "detached" });
  await page.goBack();
  await expect(page.getByRole("searchbox")).toHaveValue("quorum");
  await page.reload();
  await expect(page.getByRole("searchbox")).toHaveValue("quorum");
});

test("the partition form has the sides that the clients are on", async ({ page }) => {
  await openPage(page);
  await player(page).evaluate((it: Player) => {
    it.scenario = `protocol raft\nnodes 3\n${["c1", "c2"].map((c) => `client ${c} every 1s put x\n`).join("")}at 1s partition n1 c2 | n2 n3 c1\n`;
    it.time = 1_100_000;
  });
  await runCommand(page, "Partition the network");
  await expect(page.locator(".would")).toHaveText("partition n1 c2 | n2 n3 c1");
});
