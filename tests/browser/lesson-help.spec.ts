// How a lesson helps a reader who is working on a task.
import { mkdirSync, mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "@playwright/test";
import { compileCourse } from "../../scripts/build/course/compile.js";
import { runCommand, openPage, openWholeLesson, type Player } from "./player.js";
import { expect, test } from "./test.js";

const player = (page: Page) => page.locator("happens-before");
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const time = (page: Page) => player(page).evaluate((element: Player) => element.time);
const scenario = (page: Page) => player(page).evaluate((element: Player) => element.scenario);
const seek = (page: Page, timeUs: number) =>
  player(page).evaluate((element: Player, to) => void (element.time = to), timeUs);
const apply = (page: Page, action: string) =>
  player(page).evaluate((element: Player, it) => element.apply(it), action);
const chooseTask = (page: Page, place: number) => page.locator(".task-text").nth(place).click();

const CHALLENGE = `# Two crashes

Crash two servers.

## The crashes

\`\`\`happens-before
protocol raft with bug forget-vote
nodes 3
set heartbeat 40ms
end 1s
goal "Crash two servers." after 2 crash
# start: 300ms
# hint: Click a server.
# hint: Click another.
# solution: at 300ms crash n1; at 400ms crash n2
# wrong: at 300ms crash n1
# explanation: They are down.
\`\`\`

## Takeaway

Servers crash.
`;

function courseOf(challenge: string) {
  using folder = mkdtempDisposableSync(join(tmpdir(), "course-"));
  mkdirSync(join(folder.path, "1-crashes"));
  writeFileSync(join(folder.path, "1-crashes/README.md"), "# Crashes\n\nServers crash.\n");
  writeFileSync(join(folder.path, "1-crashes/99-crash-challenge.md"), challenge);
  return compileCourse(folder.path).course;
}

async function openChallenge(page: Page) {
  const body = `export default ${JSON.stringify(courseOf(CHALLENGE))}`;
  await page.route(/course-content.*\.js$/, (route) =>
    route.fulfill({ contentType: "text/javascript", body }),
  );
  await openWholeLesson(page, "./#course/crash-challenge");
}

test("a task starts at its own time, leads to Play, and helps after a miss", async ({ page }) => {
  await openChallenge(page);
  const notice = page.locator(".run-notice");
  await expect(notice).toHaveText("The run is paused at 0.300 s, where this task begins.");
  await apply(page, "crash n1");
  expect(await scenario(page)).toContain("at 300ms crash n1");
  expect(await scenario(page)).not.toContain("# start");
  await button(page, "See what happens").click();
  await button(page, "Pause the run").click();
  await seek(page, 1_000_000);
  await expect(page.locator(".miss")).toContainText("Not yet. This run does not reach the goal.");
  await expect(page.locator(".miss")).not.toContainText(/earlier|later/);
  await button(page, "Show a hint").click();
  await button(page, "Show another hint").click();
  await expect(page.getByText("Click another.")).toBeInViewport();
  await button(page, "Try again").click();
  await expect.poll(() => time(page)).toBe(299_999);
  await expect(notice).toContainText("where this task begins");
});

test("the settings begin with the scenario's own bugs and parameters", async ({ page }) => {
  await openChallenge(page);
  await page.getByRole("tab", { name: "Settings" }).click();
  const rows = page.locator(".settings .setting");
  await expect(rows.nth(0)).toHaveAttribute("data-setting", "bug forget-vote");
  await expect(rows.nth(1)).toHaveAttribute("data-setting", "set heartbeat");
});

test("a parameter that is fixed during a run is in view under From now on @long", async ({
  page,
}) => {
  await openWholeLesson(page, "./#course/consistent-hashing/1");
  await chooseTask(page, 0);
  await button(page, "Change parameters").click();
  const row = page.locator('.settings [data-setting="set placement"]');
  await expect(row.getByRole("combobox")).toBeInViewport({ ratio: 1 });
  await expect(row).toContainText("A change applies to the whole run.");
});

test("the arrows step through the narration of an edited run @long", async ({ page }) => {
  await openWholeLesson(page, "./#course/paxos");
  await seek(page, 0);
  await apply(page, "crash n1");
  const place = page.locator(".story span");
  await expect(place).toHaveText(/^Caption \d$/);
  const first = Number((await place.innerText()).split(" ")[1]);
  await button(page, "Next caption").click();
  await expect(place).toHaveText(`Caption ${first + 1}`);
  await button(page, "Previous caption").click();
  await expect(place).toHaveText(`Caption ${first}`);
});

test("a click on the end of the timeline extends a run that needs it @long", async ({ page }) => {
  await openWholeLesson(page, "./#course/pbft/4");
  await chooseTask(page, 0);
  await seek(page, 599_999);
  await apply(page, "crash n2");
  const timeline = page.locator(".timeline");
  const { width = 0, height = 0 } = (await timeline.boundingBox()) ?? {};
  await timeline.click({ position: { x: width - 11, y: height - 15 } });
  await expect(page.locator(".task.done")).toBeVisible({ timeout: 60_000 });
});

for (const from of ["passage", "finished task"])
  test(`the settings pin the open task when opened from a ${from} @long`, async ({ page }) => {
    await openWholeLesson(page, "./#course/paxos/2");
    await seek(page, 60_000_000);
    await expect(page.locator(".task.done")).toHaveCount(1);
    if (from === "finished task") await chooseTask(page, 0);
    await page.getByRole("tab", { name: "Settings" }).click();
    const pinned = page.getByRole("region", { name: "Current task" });
    await expect(pinned.locator(".task-text")).toHaveText([/not done yet/]);
  });

test("a task for watching objects to a change only while it is the current one @long", async ({
  page,
}) => {
  await openWholeLesson(page, "./#course/crdts/3");
  await chooseTask(page, 1);
  await seek(page, 473_999);
  await apply(page, "heal");
  await seek(page, 60_000_000);
  await expect(page.locator(".miss")).toContainText("Not yet.");
  await expect(page.locator(".objection")).toHaveCount(0);
  await page.goto("about:blank");
  await openWholeLesson(page, "./#course/crdts/3");
  await chooseTask(page, 0);
  await seek(page, 473_999);
  await apply(page, "heal");
  await seek(page, 60_000_000);
  await expect(page.locator(".objection")).toContainText("watch the scenario as it was given");
});

test("the request form suggests a value of the kind that the key holds", async ({ page }) => {
  await openWholeLesson(page, "./#course/snapshot-isolation");
  await runCommand(page, "Write…");
  await expect(page.locator(".would")).toHaveText("c1 write bob on");
});

test("the request form leaves out the values that an operation does not need @long", async ({
  page,
}) => {
  await openPage(page, "./#reconciliation");
  await runCommand(page, "Stateful…");
  await expect(page.locator(".would")).toHaveText("c1 stateful db 1");
  await expect(page.getByRole("textbox", { name: "pods" })).toHaveValue("1");
  await page.getByRole("button", { name: "Send", exact: true }).click();
  await expect(page.locator(".would")).toHaveCount(0);
});

test("the outline shows the current lesson, however far down it is @long", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await openWholeLesson(page, "./#course/content-delivery");
  await expect(page.locator('.outline [aria-current="page"]')).toBeInViewport({ ratio: 1 });
});
