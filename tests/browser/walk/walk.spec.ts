// A seeded random walk that uses the page as people do: it waits, clicks again without moving, types,
// goes back, reloads and rotates. A seed fixes the choices, but not the instants at which they fall.
// So a failure, which lists the last steps, may take several tries to repeat. The walk fails if:
// - an answer would cover less of the run than the screen shows, or a goal has no verdict so far;
// - a button is stale after an edit, does nothing, or has a label that does not fit on one line;
// - leaving and returning changes the typed code, the scenario, the digest, the caption or the guide;
// - anything that was done or typed disappears, or Continue leads to another step;
// - the picture is too low, a menu is outside the window, an accused node is out of view, or a node
//   moves or leaves its ring during an election;
// - an edit of a design computes more than 250,000 events in one task of the browser.
import type { Page } from "@playwright/test";
import { dice, FIRST_SEED } from "../../random.js";
import { sample } from "../../sample.js";
import { openPage } from "../player.js";
import { openHost } from "../tag.js";
import { expect, test } from "../test.js";
import { Walker } from "./walker.js";
import { watchPage } from "./watch.js";

const BLOCK = `<happens-before><script type="text/plain">protocol raft
client c1 every 200ms put x
at 1s say "First."
at 2s crash leader
at 15s say "Second."
end 20s</script></happens-before>`;

/** Another page comes first, so that Back has somewhere to go. */
const fromTheGlossary = (address: string) => async (page: Page) => {
  await page.goto("./#glossary");
  await page.locator(".page h1").waitFor();
  await openPage(page, address);
};

const PLACES: Record<string, (page: Page) => Promise<unknown>> = {
  "the home page": fromTheGlossary("./#"),
  "a scenario": fromTheGlossary("./#leader-dies"),
  "a lesson": fromTheGlossary("./#course/quorums"),
  "a design": fromTheGlossary("./#design"),
  "a challenge": fromTheGlossary("./#course/build-a-broadcast"),
  "one's own node": fromTheGlossary("./#own-node"),
  "a block": (page) => openHost(page, BLOCK),
};

const WALKS = [
  { seed: FIRST_SEED, steps: 16, tag: "" },
  ...[1, 2, 3].map((more) => ({ seed: FIRST_SEED + more, steps: 70, tag: " @long" })),
];

for (const [place, [name, open]] of sample([...Object.entries(PLACES).entries()], 2))
  for (const { seed, steps, tag } of WALKS)
    test(`a walk of ${steps} steps through ${name}, seed ${seed}${tag}`, async ({ page }) => {
      test.setTimeout(steps * 10_000);
      const walker = new Walker(page, dice(100 * seed + place), name === "a block");
      page.on("pageerror", ({ message }) => walker.report({ kind: "an error", detail: message }));
      page.on("dialog", (dialog) => void dialog.accept());
      await page.exposeFunction("reportFault", walker.report.bind(walker));
      await page.addInitScript(watchPage);
      await open(page);
      page.setDefaultTimeout(60_000);
      try {
        for (let step = 0; step < steps; step += 1) await walker.step();
      } catch (error: unknown) {
        walker.report({ kind: "the walk cannot go on", detail: String(error) });
      }
      expect([...walker.faults.values()]).toEqual([]);
    });
