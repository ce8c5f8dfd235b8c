// The Raft lab's chapter: testing a stage's seeds, the failing run, and what is kept of the work.
import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { axeViolations } from "./accessibility.js";
import { openPage, PHONE, type Player } from "./player.js";
import { expect as quickly, test } from "./test.js";

/** A verdict takes many runs. */
const expect = quickly.configure({ timeout: 150_000 });
test.slow();

const program = (name: string) => readFileSync(`docs/course/16-raft-lab/nodes/${name}.js`, "utf8");
const STORE = `// My own store.\n${program("1-store")}`;

const button = (page: Page, name: string | RegExp) =>
  page.getByRole("button", { name, exact: true });
const verdict = (page: Page) => page.getByRole("region", { name: "Verdict" });
const lesson = (page: Page) => page.getByRole("tabpanel", { name: "Lesson" });
const scenario = (page: Page) =>
  page.locator("happens-before").evaluate((element: Player) => element.scenario);

async function write(page: Page, code: string) {
  // A click on the open tab would close it.
  if (await verdict(page).isHidden()) await page.getByRole("tab", { name: "Code" }).click();
  await page.getByRole("textbox", { name: "The node's JavaScript" }).press("ControlOrMeta+a");
  await page.keyboard.insertText(code);
}

test("only all seeds pass a stage, and the code goes on to the next stage and the teacher", async ({
  page,
}) => {
  await openPage(page, "./#course/raft-lab-store");
  await write(page, STORE);
  await button(page, "Run").click();
  await expect(verdict(page)).toContainText("No check is violated");
  await expect(page.locator(".task.done")).toHaveCount(0);
  await button(page, "Test all seeds").dblclick();
  await expect(verdict(page)).toContainText(/All \d+ seeds pass/);
  await page.reload();
  await expect(verdict(page)).toContainText("This code has passed all seeds.");
  await page.getByRole("tab", { name: "Lesson" }).click();
  await expect(lesson(page)).toContainText("1 of 1 done");

  // A stage that has been passed stays ticked, whatever a later test finds.
  await write(page, `${STORE}missing();`);
  await button(page, "Test all seeds").click();
  await expect(verdict(page)).toContainText("Seed 1 does not pass. It was shrunk");
  await write(page, STORE);
  await button(page, "Run").click();
  await page.getByRole("tab", { name: "Lesson" }).click();
  await expect(lesson(page)).toContainText(/passed in an earlier test/);

  await page.goto("about:blank");
  await openPage(page, "./#course/raft-lab-elections/2");
  expect(await scenario(page)).toMatch(/Elect one leader.*My own store/s);
  await expect(lesson(page)).toContainText("0 of 1 done");

  await page.goto("./#course");
  await page.getByRole("button", { name: /^Export/ }).click();
  await page.getByRole("textbox", { name: "Your name" }).fill("Ada");
  const [file] = await Promise.all([
    page.waitForEvent("download"),
    button(page, "Save the file").click(),
  ]);
  await page.goto("./#teachers");
  const [chooser] = await Promise.all([
    page.waitForEvent("filechooser"),
    button(page, "Choose files").click(),
  ]);
  await chooser.setFiles(await file.path());
  const total = page.getByRole("button", { name: "Ada, Whole course" });
  await expect(total).toHaveAccessibleDescription(/^1 of \d+ passed$/);
  await total.click();
  const [answer] = await Promise.all([
    page.waitForEvent("popup"),
    page.getByRole("link", { name: "Open the run" }).click(),
  ]);
  await expect(answer.getByRole("tabpanel", { name: "Answer" })).toContainText(
    "The program passes with every seed.",
  );
});

test("a failure is shrunk, and opens at its violation with a hint and the roles @long", async ({
  page,
}) => {
  await openPage(page, "./#course/raft-lab-elections/2");
  await write(
    page,
    program("2-elections").replace(" && body.granted", "").replace("Math.random()", "0"),
  );
  await button(page, "Test all seeds").click();
  await expect(verdict(page)).toContainText("Seed 1 does not pass. It was shrunk");
  await expect(page.locator(".caption-box")).toContainText(/term 1.*Hint:/s);
  await expect(verdict(page)).not.toContainText("Hint:");
  await expect(button(page, /^Step \d.*becomes the leader of term 1/).first()).toBeVisible();
  await button(page, "Back to the stage").click();
  await expect(page.locator(".stage.violated .ring")).toContainText(/leader/i);
  expect(await scenario(page)).not.toMatch(/^(?:at|expect) /m);
  await expect.poll(() => page.workers().length).toBe(0);
  expect(await axeViolations(page)).toEqual([]);

  await page.locator("happens-before").evaluate((element: Player) => void (element.time = 0));
  await button(page, "Show the failure").click();
  await expect(page.locator(".stage.violated")).toBeVisible();

  await write(page, program("2-elections"));
  await button(page, "Run").click();
  await button(page, "Back to the task's scenario").click();
  await expect(verdict(page)).toContainText("No check is violated");
  expect(await scenario(page)).toContain("crash-leader");
});

test("a doubt does not pass a stage, nor does a program whose elections cannot be judged @long", async ({
  page,
}) => {
  const elections = program("2-elections");
  await openPage(page, "./#course/raft-lab-elections/2");
  const appointed = `if (node.nodeId() === "n0") { term = 1; return becomeLeader(); }`;
  await write(page, elections.replace('node.on("init", () => {', `$& ${appointed}`));
  await button(page, "Test all seeds").click();
  await expect(verdict(page)).toContainText(
    /Seed 1 has no verdict, so it does not pass.*n0 became the leader of term 1 with one vote/s,
  );
  await expect(page.locator(".task.done")).toHaveCount(0);
  await write(page, elections.replace("console.error", "void "));
  await button(page, "Test all seeds").click();
  await expect(verdict(page)).toContainText(
    /Seed 1 has no verdict.*no election was judged; print a raft-state report/s,
  );
});

test("Stop, other code and another step each end a test without a verdict @long", async ({
  page,
}) => {
  // The workers never get seed 3, so the test stays under way on any machine.
  await page.addInitScript(() => {
    window.Worker = class extends Worker {
      override postMessage(request: { seed?: string }) {
        if (request.seed !== "3") super.postMessage(request, []);
      }
    };
  });
  const interrupt = async (how: () => Promise<unknown>) => {
    await button(page, "Test all seeds").click();
    await expect(verdict(page)).toContainText(/[1-9] of \d+ seeds pass/);
    await how();
    await expect.poll(() => page.workers().length).toBe(0);
    await expect(page.locator(".task.done")).toHaveCount(0);
  };
  await openPage(page, "./#course/raft-lab-store");
  await write(page, STORE);
  await interrupt(() => button(page, "Stop the test").click());
  await expect(verdict(page)).toContainText("The test was stopped. There is no verdict.");
  await interrupt(async () => {
    await write(page, `${STORE}// More.`);
    await button(page, "Run").click();
  });
  await expect(verdict(page)).toContainText("has not been tested");
  await interrupt(() => page.goto("./#course/raft-lab-elections/2"));
});

test("without workers the test says what to do @long", async ({ page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(window, "Worker"));
  await openPage(page, "./#course/raft-lab-store");
  await button(page, "Test all seeds").click();
  await expect(lesson(page)).toContainText("The test could not run. It needs web workers");
});

test("on a phone, the given solution is tested and recorded as given @long", async ({ page }) => {
  await page.setViewportSize(PHONE);
  await openPage(page, "./#course/raft-lab-store");
  await page.locator(".read-all").click();
  for (const name of ["Show a hint", "Show another hint", "Show the solution", "Run the solution"])
    await lesson(page).getByRole("button", { name }).click();
  await expect(page.locator(".task.done:visible")).toContainText(
    /with the given solution.*All \d+ seeds pass/s,
  );
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(PHONE.width);
});
