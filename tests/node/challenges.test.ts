// The Gossip Glomers challenges of the course: each step's own scenario must pass its solution, and
// fail its starter code and some plausible mistakes for the right reason.
import { describe, expect, test } from "vitest";
import { compileCourse } from "../../scripts/build/course/compile.js";
import { Engine, loadEngine } from "../../web/engine/engine.js";
import { lessonsOf } from "../../web/site/course/library.js";
import { proseOf } from "../../web/site/course/model.js";
import { codeOf } from "../../web/site/course/saved-code.js";

/** A name, the code of the solution that is replaced, its replacement, and the expected verdict. */
type Mistake = [name: string, right: string | RegExp, wrong: string, verdict: RegExp];

interface Challenge {
  /** The verdict on the starter code. */
  readonly starter: RegExp;
  readonly mistakes: readonly Mistake[];
}

const LOST_VALUE = /The final read at n\d+ lacks/;
const UNAVAILABLE = /Only \d+ of \d+ operations succeeded/;
const TOO_MANY_MESSAGES = /messages per operation; the target/;
const TOO_SLOW = /stable latency is/;
const SAME_ID = /both got the ID/;
const WRONG_SUM = /read \d+, but the counter was/;
const LOST_MESSAGE = /lost-write: /;
const UNSEEN_MESSAGE = /unseen: /;
const INTERMEDIATE_READ = /One anomaly is G1b/;
const NO_RETRIES: Mistake = ["no retries", "node.retryRPC", "node.send", LOST_VALUE];
const ID = /`\$\{node.*`/;

const CHALLENGES: Record<string, Challenge> = {
  "1": {
    starter: /was sent, but .* came back/,
    mistakes: [["the request's type", '"echo_ok"', '"echo"', /the type must be echo_ok/]],
  },
  "2": {
    starter: SAME_ID,
    mistakes: [
      ["a counter on each node", ID, "count", SAME_ID],
      ["the node's name and the time", "${count}", "${Date.now()}", SAME_ID],
      [
        "a counter on n0",
        /\(request\) => \{[^]*\n\}\);/,
        `async (request) => {
          const own = node.nodeId() === "n0";
          const id = own ? ++count : (await node.rpc("n0", { type: "generate" })).id;
          node.reply(request, { type: "generate_ok", id });
        });`,
        UNAVAILABLE,
      ],
    ],
  },
  "3a": {
    starter: LOST_VALUE,
    mistakes: [["a Set in JSON", "[...seen]", "seen", /needs a list in “messages”/]],
  },
  "3b": {
    starter: LOST_VALUE,
    mistakes: [["only one hop", "peer !== request.src", 'request.src[0] === "c"', LOST_VALUE]],
  },
  "3c": {
    starter: LOST_VALUE,
    mistakes: [
      [
        "a single retry",
        /node\.retryRPC(\(.*\));/,
        "node.rpc$1.catch(() => node.send$1);",
        LOST_VALUE,
      ],
    ],
  },
  "3d": {
    starter: TOO_MANY_MESSAGES,
    mistakes: [
      NO_RETRIES,
      [
        "a line instead of a star",
        /neighbours = node.*/,
        "neighbours = node.peers().filter((id) => Math.abs(id.slice(1) - node.nodeId().slice(1)) === 1);",
        TOO_SLOW,
      ],
    ],
  },
  "3e": {
    starter: TOO_MANY_MESSAGES,
    mistakes: [NO_RETRIES, ["rare batches", "= 250", "= 1200", TOO_SLOW]],
  },
  "4": {
    starter: WRONG_SUM,
    mistakes: [
      ["a stale read", /await store\.write.*/, "", WRONG_SUM],
      [
        "a write instead of cas",
        /if \(await store\.cas.*/,
        'await store.write("sum", sum + request.body.delta); break;',
        WRONG_SUM,
      ],
    ],
  },
  "5a": {
    starter: UNSEEN_MESSAGE,
    mistakes: [
      ["polls that start one too late", "slice(from)", "slice(from + 1)", LOST_MESSAGE],
      ["polls that return nothing", "slice(from)", "slice(0, 0)", UNSEEN_MESSAGE],
    ],
  },
  "5b": {
    starter: /inconsistent-offsets: /,
    mistakes: [
      [
        "a write instead of cas",
        /if \(await store\.cas.*/,
        "await store.write(key, after); return after;",
        LOST_MESSAGE,
      ],
    ],
  },
  "5c": {
    starter: TOO_MANY_MESSAGES,
    mistakes: [
      ["offsets assigned locally", 'runAtOwners("append"', 'runHere("append"', LOST_MESSAGE],
    ],
  },
  "6a": {
    starter: /after it had itself written/,
    mistakes: [
      ["forgetting each transaction", "  const txn", "values.clear(); const txn", /lost-update/],
    ],
  },
  "6b": {
    // The checks allow nodes that never replicate, but the goal does not.
    starter: /^every check holds$/,
    mistakes: [
      [
        "waiting for the other node",
        /(node\.retryRPC.*);([^]*?)(node\.reply.*);/,
        "(request.acks ??= []).push($1);$2Promise.all(request.acks ?? []).then(() => $3);",
        UNAVAILABLE,
      ],
    ],
  },
  "6c": {
    starter: INTERMEDIATE_READ,
    mistakes: [
      [
        "sending writes before the commit",
        "buffer.set(key, value);",
        `{
          buffer.set(key, value);
          const commit = { writes: [[key, value]], time: clock + 1, origin: node.nodeId() };
          node.send(node.peers()[0], { type: "replicate", commit });
        }`,
        INTERMEDIATE_READ,
      ],
    ],
  },
};

/** The challenges with 25 nodes, which only the long set plays. */
const HEAVY = new Set(["3d", "3e"]);
const isLong = process.env["HAPPENS_BEFORE_ALL"] !== undefined;

const steps = lessonsOf(compileCourse().course)
  .flatMap((lesson) => lesson.steps)
  .filter(({ text }) => codeOf(text) !== "")
  .map((step) => ({ ...step, name: step.title.split(":")[0] ?? "" }));

async function play(text: string, program: string) {
  await loadEngine(text);
  const engine = new Engine(Engine.with_program(text, program));
  engine.seek(engine.end() ?? 0);
  const [checks, goals, violation] = [engine.checks(), engine.goals(), engine.violation()];
  engine.free();
  const open = checks.find(({ state }) => state !== "holds");
  return {
    isPassed: goals.some(({ reached }) => reached !== undefined),
    verdict: violation?.statement ?? open?.detail ?? "every check holds",
  };
}

const failure = (verdict: RegExp) => ({ isPassed: false, verdict: expect.stringMatching(verdict) });

test("the course has every challenge, each with its native command", () => {
  expect(steps.map(({ name }) => name)).toEqual(Object.keys(CHALLENGES).toSorted());
  for (const step of steps)
    expect(proseOf(step).join("")).toContain(`maelstrom test --challenge ${step.name} --bin`);
});

describe.each(steps.filter(({ name }) => isLong || !HEAVY.has(name)))(
  "challenge $name",
  ({ name, text, tasks }) => {
    const { starter, mistakes } = CHALLENGES[name] ?? { starter: /^$/, mistakes: [] };
    const solution = tasks[0]?.program ?? "";

    test("the solution passes", async () => {
      expect(await play(text, solution)).toEqual({ isPassed: true, verdict: "every check holds" });
    });

    test("the starter code runs, but fails", async () => {
      expect(await play(text, codeOf(text))).toEqual(failure(starter));
    });

    test.each(mistakes)("a mistake fails: %s", async (_, right, wrong, verdict) => {
      expect(await play(text, solution.replace(right, wrong))).toEqual(failure(verdict));
    });

    test.runIf(isLong)("a node that ignores its clients is judged before the end", async () => {
      const silent = `const node = require("./node");
        node.on("topology", (request) => node.reply(request, { type: "topology_ok" }));
        const types = "echo generate broadcast read add send poll list_committed_offsets txn";
        for (const type of types.split(" ")) node.on(type, () => {});
        node.main();`;
      expect(await play(text, silent)).toEqual(failure(/request succeeded/));
    });
  },
);
