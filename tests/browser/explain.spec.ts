// Explanations of why something happened (the rule and its source, the handler's code, and the
// state before and after) and of why something has not happened.
import type { Page } from "@playwright/test";
import { loadEngine } from "../../scripts/lib/engine.mjs";
import { axeViolations } from "./accessibility.js";
import { chooseFromMore, openPage, PHONE, type Player } from "./player.js";
import { expect, test } from "./test.js";

const Engine = await loadEngine();
const TEXT = `protocol raft
nodes 5
seed 7
client c1 every 100ms put x
at 900ms crash leader
end 4s
`;

/** Finds the first Raft mark event with this name, and its time. */
function markOf(name: string): { event: number; timeUs: number } {
  const engine = new Engine(TEXT);
  engine.seek(4_000_000);
  for (let event = 0; event < 5000; event += 1) {
    if (!engine.event_words(event).endsWith(`: ${name}`)) continue;
    return { event, timeUs: Number(engine.account(event).time) };
  }
  throw new Error(`Nothing is called ${name} in this run.`);
}

async function openAt(page: Page, timeUs: number) {
  await openPage(page);
  const player = page.locator("happens-before");
  await player.evaluate(
    (element: Player & { open(text: string, opening: object): void }, [text, at]) =>
      element.open(text, { timeUs: at }),
    [TEXT, timeUs] as const,
  );
  await expect.poll(() => player.evaluate((element: Player) => element.time)).toBe(timeUs);
}

const dialog = (page: Page, name: string) => page.getByRole("dialog", { name });

test("an event shows its rule, its handler's source, its state changes and its causes", async ({
  page,
}) => {
  await openAt(page, markOf("vote").timeUs);
  await chooseFromMore(page, "View: Space-time");
  const diagram = page.getByRole("application", { name: "Space-time diagram" });
  await diagram.focus();
  await page.keyboard.press("Enter");
  await page.getByRole("button", { name: "Why?" }).click();
  const why = dialog(page, "Why this happened");
  const rules = why.getByRole("region", { name: "Rules that fired" });
  await expect(rules).toContainText("vote");
  await expect(rules).toContainText("§5.2");
  await expect(rules).toContainText("term 1");
  const source = rules.getByRole("region", { name: "Source of Server::on_request_vote" });
  await expect(source).toContainText("fn on_request_vote");
  await expect(source.locator(".meant")).toContainText("cx.event(Event::Vote");
  const changed = why.getByRole("region", { name: "State changes" });
  await expect(changed.getByRole("row", { name: /^term 0 1 changed$/ })).toBeVisible();
  await expect(why.getByRole("region", { name: "What the node was handling" })).toContainText(
    "receives vote-request",
  );

  // Follow the first cause, and then show its causal past in the diagram.
  await why.getByRole("region", { name: "What led to it" }).getByRole("button").first().click();
  await expect(why.locator(".lead").first()).toContainText("vote-request");
  await why.getByRole("button", { name: "Show its causal past" }).click();
  await expect(page.locator(".spacetime-said [role=status]")).toContainText("happened before it.");
  await page.keyboard.press("y");
  await expect(why).toBeVisible();
  expect(await axeViolations(page, "happens-before")).toEqual([]);
});

test("a node shows what its last step changed, and a message shows why it was sent", async ({
  page,
}) => {
  await openAt(page, markOf("vote").timeUs);
  await page.keyboard.press("2");
  await page.getByRole("menuitem", { name: "Show its state…" }).click();
  const knows = dialog(page, "State of n2");
  await expect(knows.getByRole("region", { name: "What its last step changed" })).toBeVisible();
  await knows.getByRole("button", { name: "Why?" }).click();
  await expect(dialog(page, "Why this happened")).toContainText("n2");
  await page.keyboard.press("Escape");
  await page.keyboard.press("m");
  await dialog(page, "Messages in flight").getByRole("button").nth(1).click();
  await page.getByRole("menuitem", { name: "Why was it sent?" }).click();
  await expect(dialog(page, "Why this happened")).toContainText("sends");
});

test("the dialog explains why there is no leader and why a client has no reply @main", async ({
  page,
}) => {
  const timeUs = 1_000_999;
  await openAt(page, timeUs);
  const engine = new Engine(TEXT);
  engine.seek(timeUs);
  const asked: { question: string; because: { sentence: string }[] }[] = engine.why_not();
  expect(asked.map(({ question }) => question)[0]).toBe("Why is there no leader?");
  await page.keyboard.press("y");
  const whyNot = dialog(page, "What is it waiting for?");
  for (const { question, because } of asked) {
    const answer = whyNot.getByRole("region", { name: question });
    for (const { sentence } of because) await expect(answer).toContainText(sentence);
  }
  await page.keyboard.press("Escape");
  await page.setViewportSize(PHONE);
  await page.keyboard.press("y");
  await expect(whyNot.getByRole("region").first()).toBeVisible();
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
});

test("a long time without a leader is reported, with a link to the explanation @long", async ({
  page,
}) => {
  await openAt(page, 1_000_000);
  const waits = page.getByRole("button", {
    name: /^There has been no leader for over .* Why not\?$/,
  });
  await expect(waits).toHaveCount(0);
  const player = page.locator("happens-before");
  await player.evaluate((element: Player) => {
    element.apply("partition n1 | n2 | n3 | n4 | n5");
    element.time = 3_000_000;
  });
  await waits.click();
  const answer = dialog(page, "What is it waiting for?").getByRole("region", {
    name: "Why is there no leader?",
  });
  await expect(answer).toContainText("needs the votes of 3 of 5");
  await page.keyboard.press("Escape");
  await page.setViewportSize(PHONE);
  await expect(waits).toBeInViewport({ ratio: 1 });
  await player.evaluate((element: Player) => {
    element.scenario = "protocol gossip\nnodes 5\n";
    element.time = 3_000_000;
  });
  // Gossip has no leader, so there is no such notice.
  await expect(page.locator(".made-of")).toContainText("Gossip");
  await expect(waits).toHaveCount(0);
});
