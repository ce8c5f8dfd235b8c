// The main paths through the site and the widget, with mouse and keyboard.
import { once } from "node:events";
import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { runTests, SITE } from "./open.mjs";
import { all, PLAYER, shows } from "./visitor.mjs";

/** @typedef {import("./visitor.mjs").Visitor} Visitor */

/** @param {string} text */
const scenarioHas = (text) => `${PLAYER}.scenario.includes(${JSON.stringify(text)})`;
/** @param {Visitor} visitor @param {number} timeUs */
const pauseAt = (visitor, timeUs) =>
  visitor.browser.evaluate(`(${PLAYER}.pause(), ${PLAYER}.time = ${timeUs})`);

/** @param {Visitor} visitor */
async function firstScreen(visitor) {
  const { browser } = visitor;
  await visitor.open(SITE);
  await visitor.expect(
    "a run plays at once",
    `${PLAYER}.clock.playing && ${PLAYER}.time > 950_000`,
  );
  await visitor.press("Pause");
  await visitor.expect("it pauses", `!${PLAYER}.clock.playing`);
  // There is a leader at this instant, however late the click came.
  await pauseAt(visitor, 900_000);
  const crashes = `${PLAYER}.scenario.split("crash leader").length`;
  const before = Number(await browser.evaluate(crashes));
  await visitor.press("Crash the leader");
  await visitor.expect("a button adds a line", `${crashes} === ${before + 1}`);
  await visitor.press("Playground tools");
  await visitor.press("Scenario");
  await visitor.press("Undo");
  await visitor.expect("Undo removes it", `${crashes} === ${before}`);
  await visitor.press("More");
  await visitor.press("View");
  await visitor.press("View: Space-time");
  const diagrams = `${all(".spacetime-field canvas")}.length`;
  await visitor.expect("the other view opens", `${diagrams} > 0`);
  await browser.type("v");
  await visitor.expect("a key leads back", `${diagrams} === 0`);
  await visitor.press("Play");
  await visitor.expect("it plays on", `${PLAYER}.time > 910_000`);
  await pauseAt(visitor, 900_000);
  await visitor.press("Crash the leader");
  await visitor.expect("the line is added again", `${crashes} === ${before + 1}`);
  const text = JSON.stringify(await browser.evaluate(`${PLAYER}.scenario`));
  await visitor.expect("the browser keeps the edit", `history.state?.text === ${text}`);
  await browser.reload();
  await visitor.expect(
    "it survives a reload",
    `${PLAYER}?.digest && ${PLAYER}.scenario === ${text}`,
  );
}

/** @param {Visitor} visitor */
async function lesson(visitor) {
  const explanation = shows("p", "You were charged twice.");
  await visitor.open(`${SITE}#course/no-reply/1`);
  await visitor.expect("the payment plays by itself", shows("svg text", "$20"));
  await visitor.expect("the task is not explained yet", `!${explanation}`);
  await visitor.press("Lose the reply");
  await visitor.expect("the choice is played", shows("svg text", "$40"));
  await visitor.expect("the finished task is explained", explanation);
}

/** @param {Visitor} visitor */
async function widget(visitor) {
  const html = `<!doctype html><title>Another site</title><script async src="${SITE}embed.js"></script>
    <happens-before at="900ms"><pre>protocol raft\nnodes 5\nat 1s crash leader
    when crash say "The leader is down."\nend 1100ms</pre></happens-before>`;
  const host = createServer((_, response) =>
    response.writeHead(200, { "content-type": "text/html" }).end(html),
  ).listen(0, "127.0.0.1");
  await once(host, "listening");
  const address = host.address();
  await visitor.open(`http://127.0.0.1:${typeof address === "object" ? address?.port : ""}/`);
  await visitor.expect("it opens at its instant, on another origin", `${PLAYER}.time === 900_000`);
  await visitor.expect("it draws the cluster", shows("svg text", "n5"));
  await visitor.press("Play");
  await visitor.expect("it shows its caption", shows(".caption", "The leader is down."));
  await visitor.expect("it plays to the end", `${PLAYER}.ended`);
}

/** @param {Visitor} visitor */
async function designEditor(visitor) {
  await visitor.open(`${SITE}#design`);
  await pauseAt(visitor, 2_000_000);
  await visitor.press("Database");
  await visitor.expect("a new part is drawn", `${all('[data-part="db"]')}.length`);
  await visitor.press("Cache");
  await visitor.expect("a cache is wired up", scenarioHas("get cache, else get db, fill cache"));
  await pauseAt(visitor, 2_000_000);
  await visitor.press("Crash");
  await visitor.expect("the cache crashes", scenarioHas("crash cache"));
  await pauseAt(visitor, 5_000_000);
  await visitor.expect("the diagnosis names it", shows(".caption", "cache is down"));
}

/** @param {Visitor} visitor */
async function designAnswers(visitor) {
  await visitor.open(`${SITE}#leader-dies`);
  const design = "protocol system\npart u users\npart app service\nrequest u view -> app\nend 5s";
  await visitor.browser.evaluate(`${PLAYER}.scenario = ${JSON.stringify(design)}`);
  await pauseAt(visitor, 0);
  await visitor.press("Find a failure");
  await visitor.expect(
    "it finds the weak part",
    shows("dialog", "app is a single point of failure."),
  );
}

/** @param {Visitor} visitor */
async function codeEditor(visitor) {
  const verdict = '[aria-label="Verdict"]';
  await visitor.open(`${SITE}#own-node`);
  await visitor.press("Run");
  await visitor.expect("the starter code passes", shows(verdict, "Every check holds."));
  const text = "protocol maelstrom\nnodes 1\nend 6s\n| let first;\n";
  await visitor.browser.evaluate(`${PLAYER}.scenario = ${JSON.stringify(text)}`);
  await visitor.expect("the editor follows the scenario", shows(".program-editor", "let first;"));
  await visitor.press("The node's JavaScript");
  await visitor.browser.type("const f = () => 1 + f(); f();");
  await visitor.press("Run");
  await visitor.expect("endless recursion is diagnosed", shows(verdict, "ran out of stack"));
}

/** Moves what the paths above have left in the browser into an empty one. @param {Visitor} visitor */
async function transfer(visitor) {
  const { browser } = visitor;
  await browser.goto("about:blank");
  await browser.goto(`${SITE}#course`);
  await visitor.press("Export progress");
  // The drivers cannot read a download, so the file is taken on its way there.
  await browser.evaluate(`void (URL.createObjectURL = new Proxy(URL.createObjectURL, {
    apply: (create, url, [file]) => create.call(url, (window.exported = file)),
  }))`);
  await browser.type("Ada");
  await visitor.press("Save the file");
  using folder = mkdtempDisposableSync(join(tmpdir(), "happens-before-"));
  const path = join(folder.path, "ada.json");
  await visitor.expect("the file is made", "window.exported.size");
  writeFileSync(path, String(await browser.evaluate("window.exported.text()")));
  await browser.evaluate("localStorage.clear()");
  await browser.reload();
  await browser.chooseFile(() => visitor.press("Import progress"), path);
  await visitor.expect(
    "the file is imported",
    shows("[role=status]", "1 task, 1 program and 1 design"),
  );
  await visitor.open(SITE);
  await visitor.press("Continue the course");
  await visitor.expect("the lesson goes on", 'location.hash === "#course/no-reply"');
  await visitor.open(`${SITE}#design`);
  await visitor.expect("the design is back", scenarioHas("crash cache"));
}

await runTests({ firstScreen, lesson, widget, designEditor, designAnswers, codeEditor, transfer });
