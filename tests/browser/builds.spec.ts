// The engine comes in several builds, and a scenario's `protocol` line decides which one is fetched.
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { pathToFileURL } from "node:url";
import type { Page, Route } from "@playwright/test";
import sirv from "sirv";
import { CATALOGUE, digest } from "../../scripts/lib/engine.mjs";
import { openPage, type Player } from "./player.js";
import { digestOf, FALLBACK, openHost, type Tag } from "./tag.js";
import { expect, test } from "./test.js";

const FULL_BUILD = /\/full_engine_bg[^/]*\.wasm\.gz$/;
const FIRST_BUILD = /\/happens_before_bg[^/]*\.wasm\.gz$/;

const WORK_QUEUE = CATALOGUE.find(({ name }) => name === "work-queue")?.text ?? "";
const QUEUE = "protocol queue\nnodes 2\nclient c1 every 300ms publish job\nend 1s\n";
const RAFT = "protocol raft\nend 1s\n";

const player = (page: Page) => page.locator("happens-before");
const scenario = (page: Page) => player(page).evaluate((element: Player) => element.scenario);

/** Plays to the end, where the digest must be the one that the scenario has under Node. */
async function expectRunOf(page: Page, text: string) {
  await expect.poll(() => scenario(page)).toBe(text);
  await player(page).evaluate((element: Player) => (element.time = 60_000_000));
  await expect.poll(() => digestOf(page)).toBe(await digest(text));
}

test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: "reduce" }));

test("a build is fetched only for its protocols, and edits and undo cross builds", async ({
  page,
}) => {
  const fetched: string[] = [];
  page.on("request", (request) => {
    if (request.url().endsWith(".wasm.gz")) fetched.push(request.url());
  });
  for (const controls of ["minimal", "full"]) {
    const tag = `<happens-before controls="${controls}"><pre>${QUEUE}</pre></happens-before>`;
    const complaints = await openHost(page, tag);
    await expect.poll(() => digestOf(page)).not.toBe("");
    await player(page).evaluate((element: Tag) => element.seek(1_000_000));
    await expect.poll(() => digestOf(page)).toBe(await digest(QUEUE));
    expect(fetched.splice(0), controls).toEqual([expect.stringMatching(FULL_BUILD)]);
    expect(complaints).toEqual([]);
  }

  await openPage(page, "./");
  await page.evaluate(() => (location.hash = "#work-queue"));
  await expectRunOf(page, WORK_QUEUE);
  await page.keyboard.press("t");
  await page.getByRole("textbox", { name: "Scenario source" }).fill(RAFT);
  await expectRunOf(page, RAFT);
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Undo" }).click();
  await expectRunOf(page, WORK_QUEUE);
  const builds = [FIRST_BUILD, FULL_BUILD];
  expect(fetched).toEqual(builds.map((build) => expect.stringMatching(build)));
});

test("a failed download of another build can be tried again", async ({ page }) => {
  await openPage(page, "./");
  await page.route(FULL_BUILD, (route) => route.abort());
  await page.evaluate(() => (location.hash = "#work-queue"));
  await expect(page.locator(".under")).toContainText("Could not download the engine");
  expect(await scenario(page)).toBe(WORK_QUEUE);
  await page.unroute(FULL_BUILD);
  await page.getByRole("button", { name: "Try again" }).click();
  await expectRunOf(page, WORK_QUEUE);
});

test("a single-file export includes the build that its scenario needs @long", async ({
  page,
  browser,
}, info) => {
  await openPage(page, "./#work-queue");
  await page.getByRole("button", { name: "Share this run" }).click();
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save as HTML" }).click();
  const path = info.outputPath("run.html");
  await (await download).saveAs(path);

  const context = await browser.newContext({ offline: true });
  const alone = await context.newPage();
  await openPage(alone, pathToFileURL(path).href);
  await expectRunOf(alone, WORK_QUEUE);
  // The full engine stands in for the small one.
  await alone.keyboard.press("t");
  await alone.getByRole("textbox", { name: "Scenario source" }).fill(RAFT);
  await expectRunOf(alone, RAFT);
  await context.close();
});

test("a tag shows its picture and a progress bar while the engine loads @long", async ({
  page,
}) => {
  const tag = `<happens-before>${FALLBACK}<pre>${QUEUE}</pre></happens-before>`;
  const site = sirv("dist", { dev: true });
  let sendRest: (() => void) | undefined;
  // Sending half a file needs a real server.
  const server = createServer((request, response) => {
    if (request.url === "/") {
      response.setHeader("content-type", "text/html; charset=utf-8");
      response.end(`${tag}<script src="embed.js"></script>`);
    } else if (FULL_BUILD.test(request.url ?? "")) {
      const module = readFileSync(`dist${request.url}`);
      const half = Math.ceil(module.length / 2);
      response.setHeader("content-type", "application/gzip").write(module.subarray(0, half));
      sendRest = () => response.end(module.subarray(half));
    } else site(request, response);
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const address = server.address();
  await page.goto(`http://127.0.0.1:${typeof address === "object" ? address?.port : ""}/`);

  const progress = page.getByRole("progressbar", { name: "Loading the engine" });
  await expect(progress).toBeVisible();
  await expect(progress).toHaveAttribute("value", /^[3-6]\d$/);
  await expect(page.getByRole("img", { name: "A still" })).toBeVisible();
  sendRest?.();
  await expect.poll(() => digestOf(page)).not.toBe("");
  await expect(progress).toHaveCount(0);
  server.close();
});

test("the playground names the scenario that it waits for, and hides the last picture @long", async ({
  page,
}) => {
  const held: Route[] = [];
  await page.route(FULL_BUILD, (route) => void held.push(route));
  await openPage(page, "./");
  await page.evaluate(() => (location.hash = "#work-queue"));
  await expect(page.getByRole("progressbar", { name: "Loading the engine" })).toBeVisible();
  const title = CATALOGUE.find(({ name }) => name === "work-queue")?.title ?? "";
  await expect(page.locator("h1 .title")).toHaveText(title);
  await expect(page.locator(".ring")).toBeHidden();
  await held[0]?.continue();
  await expectRunOf(page, WORK_QUEUE);
  await expect(page.locator(".ring")).toBeVisible();
  await expect(page.getByRole("progressbar", { name: "Loading the engine" })).toHaveCount(0);
});

test("from the first screen, the editor completes and suggests every protocol", async ({
  page,
}) => {
  await openPage(page, "./");
  await page.keyboard.press("t");
  const source = page.getByRole("textbox", { name: "Scenario source" });
  // The editor drops suggestions that come late, as they can while the full engine loads.
  await expect(async () => {
    await source.fill("protocol ");
    await source.pressSequentially("gos");
    await expect(page.getByRole("option", { name: /^gossip/ })).toBeVisible({ timeout: 5_000 });
  }).toPass();
  // An update of the editor between selecting and typing leaves the old text in place.
  await expect(async () => {
    await source.fill("protocol paxso\n");
    await expect(page.getByText(/Did you mean .?paxos/).first()).toBeVisible({ timeout: 5_000 });
  }).toPass();
});

test("from the first screen, the palette finds a new scenario by any protocol @long", async ({
  page,
}) => {
  await openPage(page, "./");
  await page.keyboard.press("Control+k");
  await page.getByRole("combobox", { name: "Command" }).fill("nakamoto");
  await expect(page.getByRole("option", { name: /^New scenario/ })).toBeVisible();
});
