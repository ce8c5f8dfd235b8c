// Progress files, the teachers' page and shared answers, with the real course.
import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { deflateRawSync } from "node:zlib";
import type { Browser, Page } from "@playwright/test";
import { compileCourse } from "../../scripts/build/course/compile.js";
import { withSolution } from "../../web/player/scenario/tasks.js";
import { tasksOf, type CourseTask } from "../../web/site/course/claims.js";
import { lessonsOf } from "../../web/site/course/library.js";
import { isScored } from "../../web/site/course/model.js";
import { axeViolations } from "./accessibility.js";
import { choose, downloaded, fileOf } from "./files.js";
import { openPage, PHONE, type Player } from "./player.js";
import { expect, test } from "./test.js";

const tasks = tasksOf(lessonsOf(compileCourse().course));

function taskAt(name: string, index: number): CourseTask {
  const found = tasks.find(
    ({ lesson, step }) => lesson.name === name && step === lesson.steps[index],
  );
  if (found === undefined) throw new Error(`${name} has no step ${index + 1}.`);
  return found;
}

const DETECTOR = taskAt("networks-challenge", 1);
const ECHO = taskAt("write-a-node", 0);
const ZERO_LOSS = withSolution(DETECTOR.step.text, "loss 0%");
const TUNED = withSolution(DETECTOR.step.text, DETECTOR.task.solution);

const keyOf = ({ lesson, step, task }: CourseTask) => `${lesson.name}/${step.title}/${task.goal}`;
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const answerPanel = (page: Page) => page.getByRole("tabpanel", { name: "Answer" });
const linkTo = (text: string) => `./#1=${deflateRawSync(text).toString("base64url")}`;
const storedProgress = (page: Page) =>
  page.evaluate(() =>
    Object.keys(localStorage).filter((key) => /course|proof|goals|code/.test(key)),
  );

const progressOf = (name: string, claims: object, code: object = {}) =>
  JSON.stringify({
    format: "happens-before progress",
    version: 2,
    name,
    predictions: {},
    tasks: claims,
    code,
  });

/** Edits the scenario, as the editor does, and plays it to its end. */
const answerWith = (page: Page, text: string) =>
  page
    .locator("happens-before")
    .evaluate((player: Player & { session: { edit(text: string): void } }, scenario) => {
      player.pause();
      player.session.edit(scenario);
      player.time = 3_000_000;
    }, text);

async function sharedLink(page: Page) {
  await page.getByRole("button", { name: /^Share/ }).click();
  const field = page.getByRole("textbox", { name: "Link to this run" });
  await expect(field).toHaveValue(/#1=/);
  return field.inputValue();
}

async function inFreshBrowser(
  browser: Browser,
  address: string,
  viewport = { width: 1280, height: 800 },
) {
  const page = await (await browser.newContext({ viewport })).newPage();
  await page.goto(address);
  return page;
}

async function expectAccessible(page: Page) {
  expect(await axeViolations(page)).toEqual([]);
}

test("a solved task is exported, imported elsewhere, and verified for the teacher", async ({
  page,
  browser,
}) => {
  await openPage(page, "./#course/networks-challenge/2");
  await answerWith(page, TUNED);
  await expect.poll(() => storedProgress(page)).toHaveLength(2);
  await page.goto("./#course");
  await button(page, "Export progress").click();
  await page.getByRole("textbox", { name: "Your name" }).fill("Zoë Ada");
  const file = await downloaded(page, "Save the file");
  expect(file.name).toBe("happens-before-zoë-ada.json");

  const other = await inFreshBrowser(browser, page.url());
  await choose(other, "Import progress", file);
  await expect(other.getByRole("status")).toContainText("added 1 task and 0 programs");
  expect((await storedProgress(other)).toSorted()).toEqual((await storedProgress(page)).toSorted());
  await other.getByRole("link", { name: /^For teachers:/ }).click();
  await choose(other, "Choose files", file);
  await expect(
    other.getByRole("button", { name: /^Zoë Ada, Whole course: 1\/\d+$/ }),
  ).toBeVisible();
});

test("an older file's code is kept beside this browser's @long", async ({ page }) => {
  const key = `${ECHO.lesson.name}/${ECHO.step.title}`;
  const withCode = (name: string, code: string) =>
    fileOf(name, progressOf("Ada", {}, { [key]: code }));
  await page.goto("./#course");
  await choose(page, "Import progress", fileOf("notes.txt", "Hello"));
  await expect(page.getByRole("alert")).toContainText("“notes.txt” cannot be used. It is not a");
  await choose(page, "Import progress", withCode("a.json", "first();"));
  await expect(page.getByRole("status")).toContainText("0 tasks and 1 program");
  await choose(page, "Import progress", withCode("b.json", "second();"));
  await expect(page.getByRole("status")).toContainText("a later version of 1 program");
  await expectAccessible(page);
  await openPage(page, "./#course/write-a-node");
  await page.getByRole("tab", { name: "Code" }).click();
  await button(page, "Earlier versions").click();
  await expectAccessible(page);
  await page.getByRole("listitem").filter({ hasText: "first();" }).getByText("Restore").click();
  await expect(page.getByRole("textbox", { name: "The node's JavaScript" })).toHaveText("first();");
});

test("a browser that cannot save says so, and the work can still be exported @long", async ({
  page,
}) => {
  await page.addInitScript(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  });
  await openPage(page, "./#course/networks-challenge/2");
  await answerWith(page, TUNED);
  const warning = page
    .getByRole("complementary", { name: "Your work" })
    .filter({ hasText: "did not save your latest work" });
  await warning.getByRole("link", { name: "Export your work" }).click();
  await page.getByRole("textbox", { name: "Your name" }).fill("Ada");
  const { buffer } = await downloaded(page, "Save the file");
  expect(JSON.parse(buffer.toString()).tasks[keyOf(DETECTOR)].patch).not.toEqual([]);
});

test("the teachers' table distinguishes right answers from given solutions, cheats and bare claims", async ({
  page,
}) => {
  const tuned = DETECTOR.task.solution.split("; ").map((line) => `+${line}`);
  const claims = (patch: string[], program: string | undefined, usedSolution = false) => ({
    [keyOf(DETECTOR)]: { patch, usedSolution },
    [keyOf(ECHO)]: program === undefined ? null : { patch: [], program, usedSolution },
  });
  const eve = "=1+1<img src=x onerror=alert(1)>";
  await page.goto("./#teachers");
  const dataTransfer = await page.evaluateHandle(
    (content) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([content], "ada.json"));
      return transfer;
    },
    progressOf("Ada", claims(tuned, ECHO.task.program)),
  );
  await page.locator(".drop-area").dispatchEvent("drop", { dataTransfer });
  await choose(
    page,
    "Choose files",
    fileOf("bob.json", progressOf("Bob", claims(tuned, undefined, true))),
    fileOf("cut.json", progressOf("Cy", {}).slice(0, 60)),
    fileOf("eve.json", progressOf(eve, claims(["+loss 0%"], "for (;;);"))),
  );
  await expect(page.getByRole("alert")).toContainText("“cut.json” cannot be used. It is cut off");
  await expect(page.getByRole("status")).toHaveText("Replayed 5 tasks", { timeout: 120_000 });
  const total = (name: string) => page.getByRole("button", { name: `${name}, Whole course` });
  await expect(total("Ada")).toHaveAccessibleDescription(/^2 of \d+ passed\. Has caveats$/);
  await expect(total("Bob")).toHaveAccessibleDescription(
    /0 of .*Ran the solution: 1. Claimed without proof: 1$/,
  );
  await expect(total(eve)).toHaveAccessibleDescription(/0 of .*Failed on replay: 2$/);
  await expect(page.locator(".teachers img")).toHaveCount(0);

  await total(eve).click();
  const result = page.locator(".results > li", { hasText: DETECTOR.task.goal });
  await expect(result).toContainText(/Failed on replay.*loss 20%.*loss 0%/s);
  await expectAccessible(page);
  const [run] = await Promise.all([
    page.waitForEvent("popup"),
    result.getByRole("link", { name: "Open the run" }).click(),
  ]);
  await expect(answerPanel(run)).toContainText("solves 0 of 1 task");
  await run.close();

  await total("Bob").click();
  const [given] = await Promise.all([page.waitForEvent("popup"), result.getByRole("link").click()]);
  await expect(answerPanel(given)).toContainText("It comes from pressing “Run the solution”");
  await given.close();

  await page.getByRole("combobox", { name: "Chapter" }).selectOption({ index: 1 });
  await expect(
    page.getByRole("button", { name: `Ada, ${DETECTOR.lesson.title}: 1/` }),
  ).toBeVisible();
  const csv = (await downloaded(page, "CSV by task")).buffer.toString().split("\r\n");
  expect(csv).toHaveLength(3 * tasks.filter(({ task }) => isScored(task)).length + 2);
  expect(
    csv.filter((row) => row.startsWith(`"'${eve}"`) && row.includes("Failed on replay")),
  ).toHaveLength(2);
  expect(await storedProgress(page)).toEqual([]);
});

test("a shared answer that turns off the loss shows that, and does not count @long", async ({
  page,
  browser,
}) => {
  await openPage(page, "./#course/networks-challenge/2");
  await answerWith(page, ZERO_LOSS);
  const link = await sharedLink(page);
  const teacher = await inFreshBrowser(browser, link, PHONE);
  const panel = answerPanel(teacher);
  await expect(panel).toContainText("This answer solves 0 of 1 task.");
  await expect(panel).toContainText("does not allow changing “loss 20%”");
  await expect(panel.getByRole("deletion")).toContainText("loss 20%");
  await expect(panel.getByRole("insertion")).toContainText("loss 0%");
  await expect(panel.getByRole("insertion")).toBeInViewport();
  await expect(teacher.getByText(/Well done|Goal reached/)).toHaveCount(0);
  await expectAccessible(teacher);
  await teacher.reload();
  await expect(panel).toContainText("This answer solves 0 of 1 task.");
});

test("a link that names no task is judged too, and leaves the viewer's progress alone @long", async ({
  page,
}) => {
  await openPage(page, `${linkTo(ZERO_LOSS)}&t=2600000`);
  await expect(answerPanel(page)).toContainText("This answer solves 0 of 1 task.");
  await expect(page.getByText(/Well done|Goal reached/)).toHaveCount(0);
  await openPage(page, linkTo(TUNED));
  await expect(answerPanel(page)).toContainText("This answer solves 1 of 1 task.");
  await page.getByRole("button", { name: /^Solved at/ }).click();
  await page.getByRole("link", { name: "Try the task yourself" }).click();
  await expect(page).toHaveURL(/#course\/networks-challenge\/2$/);
  expect(await storedProgress(page)).toEqual([]);
});

test("an answer to a teacher's own task carries the original, also after a reload @long", async ({
  page,
  browser,
}) => {
  const task =
    'scenario "Homework"\nprotocol raft\nend 1s\ngoal "Stop a server." after 1 pause\n# forbids: nodes\n';
  await openPage(page, linkTo(task));
  await answerWith(page, `${task.replace("# forbids: nodes", "nodes 5")}at 5ms pause n1\n`);
  await expect(page).toHaveURL(/&o=/);
  await page.reload();
  await expect(page.getByRole("tab", { name: "Overview" })).toBeVisible();
  const teacher = await inFreshBrowser(browser, await sharedLink(page));
  await expect(answerPanel(teacher)).toContainText(/solves 0 of 1 task.*nodes 5.*at 5ms pause n1/s);

  await page.getByRole("checkbox", { name: /^Share it as an answer/ }).uncheck();
  await expect(page.getByRole("textbox", { name: "Link to this run" })).toHaveValue(
    /^(?!.*&o=).*#1=/,
  );
});

test("an assignment is a link, the table scores it, and the command writes the same CSV", async ({
  page,
  browser,
}, info) => {
  const released = readFileSync("tests/stored/progress-1/basic.json");
  const cheat = progressOf("=Eve", {
    [keyOf(DETECTOR)]: { patch: ["+loss 0%"], usedSolution: false },
  });
  const files = [fileOf("old.json", released), fileOf("eve.json", cheat)];
  const folder = info.outputPath("class");
  mkdirSync(folder);
  for (const { name, buffer } of files) writeFileSync(join(folder, name), buffer);
  const grade = (...words: string[]) =>
    spawnSync(process.execPath, ["dist/grade.mjs", folder, ...words], { encoding: "utf8" });

  await page.goto("./#teachers");
  await page.getByRole("button", { name: /^Assign Week 7/ }).click();
  await page.getByRole("textbox", { name: "Title" }).fill("<b>Raft</b> & sagas");
  await page.locator(".lesson-picker summary", { hasText: "Transactions" }).click();
  await page.getByRole("checkbox", { name: "Sagas" }).check();
  const link = await page.getByRole("textbox", { name: "Link for learners" }).inputValue();
  const learner = await inFreshBrowser(browser, link);
  await expect(learner.getByRole("heading", { level: 1 })).toHaveText("<b>Raft</b> & sagas");
  await expect(learner.locator(".lesson-list li")).toHaveCount(6);
  await learner.close();

  await page.getByRole("link", { name: "Score this assignment" }).click();
  await expect(page.getByRole("heading", { name: /^Results of/ })).toBeVisible();
  await choose(page, "Choose files", ...files);
  await expect(page.getByText("Replayed 45 tasks")).toBeVisible({ timeout: 120_000 });
  await expect(page.getByRole("button", { name: /Whole assignment: 7\/\d+/ })).toBeVisible();
  await expect(page.locator(".polls summary")).toHaveText([/Raft.*0 of 1 right/s, /Sagas/]);
  await expectAccessible(page);
  for (const [label, table] of [
    ["CSV by lesson", "lesson"],
    ["CSV of predictions", "prediction"],
  ] as const)
    expect(grade(table, link).stdout).toBe((await downloaded(page, label)).buffer.toString());

  await page.getByRole("combobox", { name: "Chapter" }).selectOption({ index: 0 });
  const all = (await downloaded(page, "CSV by task")).buffer.toString();
  expect(all.match(/,"Verified",/g)).toHaveLength(32);
  expect(all.match(/,"Passed by earlier rules",/g)).toHaveLength(12);
  await expect(page.getByRole("rowheader", { name: /Version 1 file/ })).toHaveCount(1);
  await expect(page.getByRole("button", { name: /Whole course: 44\/\d+, E 12$/ })).toBeVisible();

  // A folder for each learner, with whatever else they hand in.
  const nested = info.outputPath("nested");
  mkdirSync(join(nested, "ada"), { recursive: true });
  writeFileSync(join(nested, "ada", "progress.json.txt"), cheat);
  writeFileSync(join(nested, "ada", "essay.pdf"), "%PDF");
  writeFileSync(join(nested, ".hidden.json"), cheat);
  const inShell = (rest: string) =>
    spawnSync(
      "bash",
      [
        "-c",
        `set -o pipefail; "$0" dist/grade.mjs "$1" prediction ${rest}`,
        process.execPath,
        nested,
      ],
      { encoding: "utf8" },
    );
  expect(inShell("")).toMatchObject({
    stdout: expect.stringContaining("ada/progress.json.txt"),
    stderr: expect.stringMatching(/“.hidden.json” is skipped.*“ada\/essay.pdf” cannot be used/s),
    status: 0,
  });
  expect(inShell("2>&1 | true").status).toBe(0);
  if (process.platform === "linux") expect(inShell("> /dev/full").status).toBe(3);
  writeFileSync(join(nested, "ada", "homework.txt"), cheat.slice(0, 60));
  expect(inShell("").status).toBe(3);

  writeFileSync(join(folder, "cut.json"), cheat.slice(0, 60));
  expect(grade("task")).toMatchObject({
    stdout: all,
    stderr: expect.stringContaining("“cut.json” cannot be used"),
    status: 3,
  });
  expect(grade("task", "#route/x:nothing")).toMatchObject({ stdout: "", status: 3 });

  await page.goto("./#teachers/Partial:sagas,nothing");
  await expect(page.getByRole("alert")).toContainText("that this course does not have: nothing");
  await expect(page.getByRole("heading", { name: /^Results of/ })).toHaveCount(0);
});
