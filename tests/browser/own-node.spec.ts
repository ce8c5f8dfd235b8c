// Users' own JavaScript nodes in the page: the Code tab, links, the widget, and hostile programs.
import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import type { Page } from "@playwright/test";
import { END_US, GOSSIP, PORTABLE_RUNS, scenarioWith, underNode } from "../own-node.mjs";
import { axeViolations } from "./accessibility.js";
import { chooseFromMore, openPage, type Player } from "./player.js";
import { digestOf, openHost, tagOf, timeOf } from "./tag.js";
import { expect, test } from "./test.js";

const editor = (page: Page) => page.getByRole("textbox", { name: "The node's JavaScript" });
const verdict = (page: Page) => page.getByRole("region", { name: "Verdict" });
const button = (page: Page, name: string | RegExp) =>
  page.getByRole("button", { name, exact: true });
const scenario = (page: Page) => tagOf(page).evaluate((player: Player) => player.scenario);
const hasEnded = (page: Page) => tagOf(page).evaluate((player: Player) => player.ended);

const BROADCAST = "nodes 3\nset workload broadcast\nset time-limit 2s";
const CORRECT = scenarioWith(`${BROADCAST}\nend 6s`, GOSSIP);

async function open(page: Page, text: string, timeUs = 0) {
  await tagOf(page).evaluate(
    (player: Player, wanted) => {
      player.scenario = wanted.text;
      player.time = wanted.timeUs;
    },
    { text, timeUs },
  );
}

async function write(page: Page, code: string) {
  await editor(page).press("ControlOrMeta+a");
  await page.keyboard.insertText(code);
}

test("a user picks a workload, fails with the starter code, and passes with their own @main", async ({
  page,
}) => {
  const fetched: string[] = [];
  page.on("request", (request) => fetched.push(request.url()));
  await openPage(page);
  await chooseFromMore(page, "New scenario");
  await expect(page.getByRole("dialog")).toContainText("Write your own node");
  expect(fetched.filter((url) => /quickjs|nodes_engine/.test(url))).toEqual([]);
  await button(page, /^Write your own node/).click();
  await page.getByRole("combobox", { name: "Workload" }).selectOption("broadcast");
  await expect(editor(page)).toContainText("broadcast_ok");
  await button(page, "Run").click();
  await expect(verdict(page)).toContainText("The test fails.");
  await button(page, /^Step \d.*“read” returns/).click();
  await expect(page.getByRole("region", { name: /^Details/ })).toContainText("read_ok");
  await button(page, "Why?").first().click();
  await expect(page.getByRole("region", { name: "Message body or log" })).toContainText("read_ok");
  await page.keyboard.press("Escape");

  await write(page, GOSSIP);
  await page.keyboard.press("ControlOrMeta+Enter");
  await expect(verdict(page)).toContainText("Every check holds.");
  await expect(verdict(page)).toContainText(/Availability\s*100%.*Stable latency/s);
  expect(await scenario(page)).toContain("\n|   const { message } = request.body;\n");
});

test("half-typed code does not run, an exception marks its line, and output stays text @long", async ({
  page,
}) => {
  await openPage(page, "./#own-node");
  const before = await scenario(page);
  await write(page, 'console.error("<img src=x>");\nlet a;\na.');
  await expect(verdict(page)).toContainText("The code has changed.");
  expect(await scenario(page)).toBe(before);
  await page.keyboard.type("b;");
  await button(page, "Run").click();
  await expect(verdict(page)).toContainText(/At line 3, n0 stopped: .*TypeError.*<img src=x>/);
  await expect(page.locator(".program-editor .cm-lintRange-error")).toHaveText("a.b;");
  await expect(page.locator("happens-before img")).toHaveCount(0);

  await write(page, "for (;;);");
  await button(page, "Run").click();
  await expect(verdict(page)).toContainText("Look for an endless loop");
});

test("a program that is slow in every step leaves the page usable @long", async ({ page }) => {
  const slow = `const work = () => { for (let n = 0; n < 2e6; n++); };
work();
require("readline").createInterface({ input: process.stdin }).on("line", work);
${GOSSIP}`;
  await openPage(page, "./#own-node");
  await open(page, scenarioWith("nodes 50\nset workload broadcast\nend 9s", slow), 9_000_000);
  // The page answers while the nodes are still starting.
  await button(page, "Stop").click();
  await expect(button(page, "Run")).toBeVisible();
  expect(await timeOf(page)).toBe(0);
  await expect(verdict(page)).toContainText("Press Run");
});

test("a link and a saved file open the same run, also offline @long", async ({
  page,
  browser,
}, info) => {
  await openPage(page, "./#own-node");
  await open(page, CORRECT, END_US);
  await expect.poll(() => hasEnded(page)).toBe(true);
  const digest = await digestOf(page);
  await button(page, "Share this run").click();
  const link = page.getByRole("textbox", { name: "Link to this run" });
  await expect(link).toHaveValue(/#1=/);
  const address = await link.inputValue();
  const download = page.waitForEvent("download");
  await button(page, "Save as HTML").click();
  const path = info.outputPath("run.html");
  await (await download).saveAs(path);

  const context = await browser.newContext({ serviceWorkers: "allow" });
  const first = await context.newPage();
  await openPage(first, new URL("./", address).href);
  await first.waitForFunction(() => navigator.serviceWorker.controller);
  // The site keeps what has been visited.
  await openPage(await context.newPage(), address);
  await context.setOffline(true);
  for (const url of [address, pathToFileURL(path).href]) {
    const other = await context.newPage();
    await openPage(other, url);
    await expect.poll(() => digestOf(other)).toBe(digest);
    await expect(other.getByRole("dialog")).toHaveCount(0);
  }
  await context.close();
});

test("the widget plays and rewinds a program under a strict policy", async ({ page }) => {
  const policy = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; img-src 'self' data:";
  const { digest } = await underNode(CORRECT);
  const escaped = CORRECT.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
  for (const controls of ["minimal", "full"]) {
    const tag = `<happens-before controls="${controls}"><pre>${escaped}</pre></happens-before>`;
    const complaints = await openHost(page, tag, { "content-security-policy": policy });
    await expect.poll(() => digestOf(page)).not.toBe("");
    for (const timeUs of [END_US, 500_000, END_US]) {
      await tagOf(page).evaluate((player: Player, time) => (player.time = time), timeUs);
      await expect.poll(() => timeOf(page)).toBe(timeUs);
    }
    expect(await digestOf(page)).toBe(digest);
    expect(complaints).toEqual([]);
  }
});

test("a search in workers finds a seed that breaks a program, and shrinks it", async ({ page }) => {
  const lines = `${BROADCAST}\nchaos intensity=3 partition until 2s\nend 6s`;
  await openPage(page, "./#own-node");
  await open(page, scenarioWith(lines, GOSSIP.replace("retryRPC", "send")));
  await page.getByRole("tab", { name: "Checks" }).click();
  await button(page, /^Find a seed/).click();
  const dialog = page.getByRole("dialog");
  await dialog.getByRole("button", { name: /^(Search|Start)/ }).click();
  await dialog.getByRole("button", { name: /^Open/ }).click({ timeout: 80_000 });
  await expect.poll(() => scenario(page)).toContain("expect violated results are valid");
  expect(await scenario(page)).not.toContain("chaos");
});

test("the digest is the same as under Node, also at each limit", async ({ page }) => {
  test.setTimeout(300_000);
  await openPage(page, "./#own-node");
  for (const { text, diagnosis } of PORTABLE_RUNS) {
    const { digest, statement } = await underNode(text);
    expect(statement === "").toBe(diagnosis === "");
    expect(statement).toContain(diagnosis);
    await open(page, text, END_US);
    await expect.poll(() => hasEnded(page)).toBe(true);
    expect(await digestOf(page), diagnosis).toBe(digest);
  }
});

test("the Code tab is accessible @long", async ({ page }) => {
  await openPage(page, "./#own-node");
  await button(page, "Run").click();
  await expect(verdict(page)).toContainText("Every check holds.");
  for (const colorScheme of ["light", "dark"] as const) {
    await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
    expect(await axeViolations(page)).toEqual([]);
  }
});

test("a scenario with a module says how to run it, and offers no code editor @long", async ({
  page,
}) => {
  await openPage(page, "./#own-node");
  await page.locator("happens-before").evaluate((element: Player) => {
    element.scenario = 'protocol maelstrom\nmodule "node.wasm" "echo"\nend 2s\n';
  });
  await expect(page.locator(".caption")).toHaveText("The page cannot run a WASI module.");
  await expect(page.locator(".under")).toContainText("happens-before open FILE");
  await expect(page.getByRole("tab", { name: "Code" })).toHaveCount(0);
});

test("nodes that never exchange a message get a warning instead of a pass @long", async ({
  page,
}) => {
  const requests = "at 100ms c1 write 1 5\nat 200ms c1 read 1";
  const lines = `nodes 2\nset workload lin-kv\nset rate 0\nset time-limit 1s\n${requests}\nend 3s`;
  const store = readFileSync("docs/course/16-raft-lab/nodes/1-store.js", "utf8");
  await openPage(page);
  await open(page, scenarioWith(lines, store), 3_000_000);
  await page.getByRole("tab", { name: "Code" }).waitFor();
  if (await verdict(page).isHidden()) await page.getByRole("tab", { name: "Code" }).click();
  await expect(verdict(page)).toContainText("The 2 nodes never exchanged a message");
  await expect(verdict(page)).not.toContainText("No check is violated");
});
