// Entry points into the real course, and feedback on its tasks.
import type { Page } from "@playwright/test";
import { axeViolations } from "./accessibility.js";
import { openPage, PHONE, WIDE } from "./player.js";
import { expect, test } from "./test.js";

const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name });
const link = (page: Page, name: string | RegExp) => page.getByRole("link", { name });
const miss = (page: Page) => page.locator(".miss:visible");

/** Advances through the lesson, skipping questions, until the current passage has this text. */
async function goTo(page: Page, words: string) {
  const current = page.locator(":is(.stop.current, .card-body):visible");
  await expect(async () => {
    if (!(await current.innerText()).includes(words))
      await page.getByRole("button", { name: /^(Skip|Continue)$/ }).click();
    await expect(current).toContainText(words, { timeout: 100 });
  }).toPass({ intervals: [0] });
}

test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: "reduce" }));

test("the first screen says what the site is, and offers three starting points", async ({
  page,
}) => {
  await openPage(page, "./");
  const ways = page.getByRole("navigation", { name: "Where to begin" }).getByRole("link");
  await page.setViewportSize(PHONE);
  await expect(page.locator(".banner p:visible")).toContainText("Learn distributed systems");
  await expect(ways.first()).toBeInViewport({ ratio: 1 });
  await page.setViewportSize(WIDE);
  await expect(page.locator(".banner p:visible")).toContainText("A course, and a simulator");
  await expect(ways).toHaveText([/course/, /Design/, /Test your own code/]);
  for (const way of await ways.all()) await expect(way).toBeInViewport({ ratio: 1 });
  await ways.last().click();
  await link(page, "Open the editor").click();
  await expect(page.getByRole("tabpanel", { name: "Code" })).toBeVisible();
});

test("search finds a route, which has its own order and explains its terms first @long", async ({
  page,
}) => {
  await page.goto("./#course");
  await expect(link(page, /^Start: Have you paid/).first()).toBeVisible();
  expect(await axeViolations(page)).toEqual([]);
  await page.getByRole("searchbox").fill("customer charged twice");
  await expect(page.locator(".lesson-list")).toContainText("idempoten", { ignoreCase: true });
  await page.getByRole("searchbox").fill("paxso");
  await expect(page.getByText("These results are for “paxos”.")).toBeVisible();
  await page.getByRole("searchbox").fill("interview");
  await link(page, /^A design interview/).click();
  await link(page, /^Start: One server/).click();
  await expect(page.locator(".lesson-place")).toHaveText(/A design interview\s+1 of \d+/);
  await expect(page.locator(".primer")).toContainText("Percentile: The value below which");
  await link(page, /^3 When you need a second/).click();
  await goTo(page, "Read next");
  await expect(link(page, /^Next: Load balancing/)).toHaveAttribute(
    "href",
    "#route/interview/load-balancing",
  );
  await page.goto("./#route/nowhere");
  await expect(page.getByRole("alert")).toContainText("no route or lessons called “nowhere”");
});

test("a lesson hides what it does not need, and explains a wrong action", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await openPage(page, "./#route/essentials/raft-elections");
  await goTo(page, "Make the others elect");
  await expect(page.locator(".outline, .seed, [role=tab], .actions button")).toHaveCount(0);
  await button(page, "Crash Riga").click();
  await expect(miss(page)).toContainText("Riga was not the leader. Oslo still leads");
  await expect(miss(page)).not.toContainText(/earlier|later/);
  expect(await axeViolations(page)).toEqual([]);
  await button(page, /^Crash Oslo$/).click();
  await expect(page.locator(".task.done")).toContainText("Oslo's heartbeats stopped");

  await button(page, "Playground tools").click();
  await page.getByRole("tab", { name: "Checks" }).click();
  await expect(page.getByRole("tabpanel", { name: "Checks" })).not.toContainText(/failed|not met/);
});

test("on a phone, a fix is chosen, and its question is answered before it is explained @long", async ({
  page,
}) => {
  await page.setViewportSize(PHONE);
  await openPage(page, "./#course/raft-elections/3");
  await goTo(page, "Choose the fix");
  await button(page, "Have a leader step down").click();
  await expect(miss(page)).toContainText("n2 still forgot its vote");
  await expect(miss(page)).toBeInViewport({ ratio: 0.9 });
  await button(page, "Write the vote to disk").click();
  await expect(button(page, /^Term 3$/)).toBeVisible();
  await expect(page.locator("happens-before")).not.toContainText("n4 wins term 3");
  await button(page, /^Term 2$/).click();
  await expect(page.locator(".card-body")).toContainText(/Not quite\.\s*n4 wins term 3/);
});

test("a task keeps its choices while another tab is open @long", async ({ page }) => {
  await openPage(page, "./#course/raft-elections/3");
  await goTo(page, "Choose the fix");
  await button(page, "Playground tools").click();
  await page.getByRole("tab", { name: "Scenario" }).click();
  await button(page, "Have a leader step down").click();
  await expect(miss(page)).toContainText("n2 still forgot its vote");
});

test("the task after a choice begins with the original run @long", async ({ page }) => {
  await openPage(page, "./#course/health-checks/3");
  await goTo(page, "Choose the fix");
  await button(page, "Ignore the health checks").click();
  await expect(page.locator(".stop.current .task.done")).toBeVisible();
  await goTo(page, "Keep the other servers from being overloaded");
  await button(page, "Give each server a second worker").click();
  await expect(page.locator(".stop.current .task.done")).toBeVisible();
});

test("if the worker cannot start, a miss is still reported @long", async ({ page }) => {
  await page.route(/replay-worker/, (route) => route.abort());
  await openPage(page, "./#course/raft-elections/3");
  await goTo(page, "Choose the fix");
  await button(page, "Have a leader step down").click();
  await expect(miss(page)).toContainText("ended without reaching the goal");
});

test("a missed prediction comes back after another lesson, and in the review", async ({ page }) => {
  await openPage(page, "./#course/raft-elections/4");
  await goTo(page, "Predict");
  await button(page, "One, because").click();
  await page.goto("./#course/merged-logs/2");
  await goTo(page, "What do you know about their order?");
  await button(page, "The first one happened first").click();
  await page.goto("./#course/merged-logs/3");
  await goTo(page, "Once more, from “Raft: electing a leader”");
  await button(page, "Two, in different terms").click();
  await page.goto("./#course/one-server");
  await goTo(page, "What happens to the slowest requests?");
  await button(page, "They get faster").click();

  await page.goto("./#course");
  await link(page, "1 question that you missed is ready").click();
  await button(page, "Nothing, unless a message").click();
  expect(await axeViolations(page)).toEqual([]);
  await button(page, "Continue").click();
  await expect(page.getByText("There are none left.")).toBeVisible();
});

test("a lesson's own page needs no script, and leads into the lesson", async ({
  page,
  browser,
}) => {
  const plain = await (await browser.newContext({ javaScriptEnabled: false })).newPage();
  await plain.goto("./");
  await link(plain, "Fencing tokens").click();
  await expect(plain.getByRole("heading", { level: 1 })).toHaveText("Fencing tokens");
  await page.goto(plain.url());
  await plain.close();
  expect(await axeViolations(page)).toEqual([]);
  await link(page, "Start the interactive lesson").click();
  await expect(page.locator(".guide-title")).toHaveText("Fencing tokens");
});
