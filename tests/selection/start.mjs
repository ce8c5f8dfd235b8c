// `npm run start:protocol`: the protocol plays, an edited scenario arrives without a compiler, and the
// rest of the page is built when it is asked for and works without a reload.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { launchChromium } from "../../scripts/lib/chromium.mjs";
import { PROTOCOLS } from "../../scripts/lib/protocols.mjs";
import { ROOT } from "../../scripts/lib/stages.mjs";

const BUILD_MS = 30 * 60_000;
const ADDED = join(ROOT, PROTOCOLS, "bully/scenarios/added-by-a-test.hb");
const HEADER = "# chapter: Consensus\n# summary: A test.\n# keywords: test\n# digest: 0\n\n";

const args = ["scripts/start.mjs", "--protocol", "bully", "--port", "5187"];
const server = spawn(process.execPath, args, { cwd: ROOT, env: { ...process.env, CI: "1" } });
let printed = "";
const address = await new Promise((resolve, reject) => {
  for (const stream of [server.stdout, server.stderr]) {
    stream.on("data", (chunk) => {
      process.stdout.write(chunk);
      printed += chunk;
      const found = /bully: (\S+)\s/.exec(printed);
      if (found) resolve(found[1]);
    });
  }
  server.once("exit", () => reject(new Error("The server ended before it printed its address.")));
});

const browser = await launchChromium();
try {
  const page = await browser.newPage();
  const plays = (words) =>
    page.waitForFunction(
      (wanted) => {
        const player = document.querySelector("happens-before");
        return Boolean(player?.digest) && player.scenario.includes(wanted);
      },
      words,
      { timeout: BUILD_MS },
    );
  const open = (name) => page.evaluate((hash) => (location.hash = hash), name);

  const response = await page.goto(address);
  assert.ok(response.ok(), await response.text());
  await plays("protocol bully");
  // The server must keep running whether or not this page can be built yet.
  await fetch(new URL("one-file.html", address));
  assert.equal(await (await fetch(new URL("__build", address))).text(), "idle");
  const source = await fetch(new URL("generated/source/bully.json", address));
  assert.ok((await source.json()).functions.length > 0);
  printed = "";

  const reloaded = page.waitForEvent("load");
  writeFileSync(ADDED, `${HEADER}scenario "Added"\nprotocol bully\nend 1s\n`);
  await reloaded;
  await open("added-by-a-test");
  await plays('scenario "Added"');
  assert.doesNotMatch(printed, /Compiling|Building|Finished/);

  writeFileSync(ADDED, readFileSync(ADDED, "utf8").replace("# summary", "# sumary"));
  await page.getByText(/added-by-a-test\.hb: line 2/).waitFor();
  const recovered = page.waitForEvent("load");
  rmSync(ADDED);
  await recovered;

  await page.evaluate(() => (window.isSameVisit = true));
  await open("work-queue");
  await page.getByRole("status").filter({ hasText: "still being built" }).waitFor();
  await plays("protocol queue");
  assert.equal(await page.locator(".hb-building").count(), 0);
  assert.equal(await page.evaluate(() => window.isSameVisit), true);
} finally {
  rmSync(ADDED, { force: true });
  await browser.close();
  server.kill();
}
