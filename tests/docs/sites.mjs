// The example sites, built by the real tools and opened in Chromium: no engine is fetched before Play,
// every run plays, what is shown without scripts is there, and no tool has changed what a text means. `npm run test:all` runs it;
// by hand `node tests/docs/sites.mjs [TOOL...]` after `npm run build`.
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { extname, join, sep } from "node:path";
import { launchChromium } from "../../scripts/lib/chromium.mjs";
import { addresses } from "../../scripts/lib/addresses.mjs";
import { digest } from "../../scripts/lib/engine.mjs";
import { ROOT } from "../../scripts/lib/stages.mjs";
import { buildSites } from "./build.mjs";

/** @type {Record<string, string>} */
const TYPES = {
  ".css": "text/css",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript",
  ".svg": "image/svg+xml",
  ".wasm": "application/wasm",
};
const PAGE = await readFile(join(ROOT, "tests/docs/page.md"), "utf8");
/** The texts of the page's blocks, in their order: two that play, one that no plug-in knows. */
const TEXTS = [...PAGE.matchAll(/^( *)```(?:happens-before|hb).*\n([^]*?)^\1```$/gm)].map(
  ([, indent = "", text = ""]) => text.replaceAll(new RegExp(`^${indent}`, "gm"), ""),
);

const sites = buildSites(process.argv.slice(2)).set("player", join(ROOT, "dist"));

/** Serves each site under a path that begins with the site's name.
 * @param {import("node:http").IncomingMessage} request @param {import("node:http").ServerResponse} response */
async function answer(request, response) {
  const path = decodeURIComponent(new URL(request.url ?? "/", "http://localhost").pathname);
  const [, name = "", ...rest] = path.split("/");
  const folder = sites.get(name);
  const file = join(folder ?? "", ...rest, path.endsWith("/") ? "index.html" : "");
  try {
    if (folder === undefined || !file.startsWith(folder + sep)) throw new Error("outside");
    const type = TYPES[extname(file)] ?? "application/octet-stream";
    const body = await readFile(file);
    response.writeHead(200, { "content-type": type }).end(body);
  } catch {
    response.writeHead(404).end();
  }
}

const server = createServer((request, response) => void answer(request, response));
await new Promise((resolve) => server.listen(0, () => resolve(undefined)));
const address = server.address();
const port = typeof address === "object" ? address?.port : undefined;

/** @type {string[]} */
const wrong = [];
/** @param {string} site @param {string} what @param {unknown} found @param {unknown} expected */
function expect(site, what, found, expected) {
  const right = JSON.stringify(found) === JSON.stringify(expected);
  console.log(`${right ? "ok   " : "WRONG"} ${site}: ${what}`);
  if (right) return;
  console.log(`      found ${JSON.stringify(found)}, not ${JSON.stringify(expected)}`);
  wrong.push(`${site}: ${what}`);
}

const browser = await launchChromium();
const expected = await Promise.all(TEXTS.map((text) => digest(text)));

/** A code group shows one tab at a time, whether that is a block, an imported file or other code.
 * @param {import("@playwright/test").Page} page @param {string} url */
async function checkCodeGroup(page, url) {
  await page.goto(url);
  const shown = () =>
    page
      .locator("happens-before:visible")
      .evaluateAll((tags) =>
        tags.map((tag) => [tag.getAttribute("at"), tag.textContent?.match(/nodes \d/)?.[0]]),
      );
  await page.getByRole("button", { name: "Play" }).waitFor();
  expect("vitepress", "the first tab, with its options in braces", await shown(), [
    ["1s", "nodes 3"],
  ]);
  await page.getByText("Five servers").click();
  expect("vitepress", "a tab with an imported file", await shown(), [[null, "nodes 5"]]);
  await page.getByText("Command", { exact: true }).click();
  expect("vitepress", "a tab with other code", await shown(), []);
}

for (const site of sites.keys()) {
  if (site === "player") continue;
  const url = `http://localhost:${port}/${site}/`;
  const still = await browser.newContext({ javaScriptEnabled: false });
  const plain = await still.newPage();
  await plain.goto(url);
  const texts = await plain
    .locator("happens-before > pre, pre:not(happens-before *):has(code)")
    // As somebody copies them: some tools end a line by an element.
    .allInnerTexts();
  const digests = await Promise.all(texts.map((text) => digest(text).catch(String)));
  expect(site, "no text means anything else", digests, expected);
  const pictures = await plain
    .locator("happens-before > img")
    .evaluateAll((images) =>
      images.map((image) => image instanceof HTMLImageElement && image.naturalWidth),
    );
  expect(site, "a picture where no script runs", pictures, [904, 904]);
  const links = await plain.locator("happens-before > a").count();
  // One site names no playground.
  const hasLab = site !== "docusaurus";
  expect(site, "a link to the run", links, hasLab ? 2 : 0);
  await plain.screenshot({ path: join(ROOT, `target/docs/${site}-still.png`), fullPage: true });
  await still.close();

  const page = await browser.newPage();
  /** @type {string[]} */
  const errors = [];
  page.on("pageerror", ({ message }) => errors.push(message));
  /** @type {string[]} */
  const engines = [];
  page.on("request", (request) => request.url().endsWith(".wasm") && engines.push(request.url()));
  await page.goto(url);
  const players = page.locator("happens-before");
  await players.last().getByRole("button", { name: "Play" }).hover();
  await page.waitForLoadState("networkidle");
  expect(site, "no engine before Play", engines, []);
  const lab = hasLab ? `http://localhost:${port}/player/` : addresses().site;
  const labs = () =>
    players
      .getByRole("link", { name: "Open in playground" })
      .evaluateAll((all) => all.map((link) => link.getAttribute("href")?.split("#")[0]));
  expect(site, "links before Play", await labs(), lab ? [lab, lab] : []);
  for (const place of [0, 1]) {
    const player = players.nth(place);
    await player.getByRole("button", { name: "Play" }).click();
    const played = await page
      .waitForFunction(
        (/** @type {any} */ element) => element.digest && element.scenario,
        await player.elementHandle(),
      )
      .then((text) => text.jsonValue())
      .then(digest)
      .catch(String);
    expect(site, `run ${place + 1} plays what the page says`, played, expected[place]);
  }
  expect(site, "links after Play", await labs(), lab ? [lab, lab] : []);
  await page.screenshot({ path: join(ROOT, `target/docs/${site}.png`) });
  if (site === "vitepress") await checkCodeGroup(page, `${url}group.html`);
  expect(site, "no errors", errors, []);
  await page.close();
}
await browser.close();
server.close();
if (wrong.length > 0) console.error(`FAILED: ${wrong.join("; ")}`);
process.exitCode = wrong.length > 0 ? 1 : 0;
