// `npm run build:player`: the player has one engine, plays its protocols with their digests, and names
// them when a scenario needs another.
import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdtempDisposableSync, readdirSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import sirv from "sirv";
import { launchChromium } from "../../scripts/lib/chromium.mjs";
import { runNode } from "../../scripts/lib/stages.mjs";

using site = mkdtempDisposableSync(join(tmpdir(), "happens-before-player-"));

writeFileSync(join(site.path, "notes.txt"), "not a player");
assert.throws(() => runNode("scripts/build-player.mjs", ["gossip", "--out", site.path]));
assert.deepEqual(readdirSync(site.path), ["notes.txt"]);

runNode("scripts/build-player.mjs", ["gossip", "two-generals", "--out", join(site.path, "player")]);
const modules = readdirSync(join(site.path, "player/assets")).filter((name) =>
  name.endsWith(".wasm.gz"),
);
assert.equal(modules.length, 1, modules.join());

const { CATALOGUE, PINNED_DIGESTS } = await import("../../scripts/lib/engine.mjs");
const played = ["gossip", "two-generals"].map((protocol) =>
  CATALOGUE.find(({ text }) => text.includes(`protocol ${protocol}\n`)),
);
const tags = [...played.map(({ text }) => text), "protocol paxos\n"].map(
  (text, index) =>
    `<happens-before controls="${index === 1 ? "full" : "minimal"}">` +
    `<script type="text/happens-before">${text}</script></happens-before>`,
);
const head = '<meta charset="utf-8"><script src="player/embed.js"></script>';
writeFileSync(join(site.path, "index.html"), head + tags.join(""));

const server = createServer(sirv(site.path, { dev: true })).listen(0, "127.0.0.1");
await once(server, "listening");
const browser = await launchChromium();
try {
  const page = await browser.newPage({ viewport: { width: 1280, height: 2400 } });
  await page.goto(`http://127.0.0.1:${server.address().port}/`);
  await page.evaluate(() => customElements.whenDefined("happens-before").then(() => true));
  for (const [index, { name }] of played.entries()) {
    await page
      .locator("happens-before")
      .nth(index)
      .evaluate((tag) => tag.seek(Infinity));
    await page.waitForFunction(
      ([which, digest]) => document.querySelectorAll("happens-before")[which].digest === digest,
      [index, PINNED_DIGESTS.get(name)],
    );
  }
  await page.getByText("This player was built with only: two-generals, gossip.").waitFor();
} finally {
  await browser.close();
  server.close();
}
