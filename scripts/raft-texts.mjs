// Texts of Raft for `rehearse.mjs`: what they reach is in the engines of tags. They are the same in
// each build.

/** Each is in some of a tag's texts. What there is here costs little; snapshots, members,
 * broken disks and the other mistakes would cost more than 110 KB in all. */
const TAG_SETS = [
  ["latency 5ms..80ms", "latency 20ms"],
  ["loss 5%", "loss 20%"],
  ["disk 2ms..9ms"],
  ["set election-timeout 200ms..400ms"],
  ["set heartbeat 60ms"],
  ["set client-timeout 200ms"],
  ["set pre-vote on"],
  ["set check-quorum on"],
  ["set no-op on"],
  ["duplicate 4%"],
  ["reorder 6%"],
  ["drop n1->n2 append #2", "drop n3->n1 vote-request #1"],
  ["when commit: crash leader", "when leader by 2s: pause leader for 300ms"],
];
const TAG_ACTIONS = [
  "crash leader",
  "crash n1",
  "crash n3",
  "kill n2",
  "kill leader",
  "restart all",
  "restart n1",
  "pause leader",
  "pause n3",
  "pause n2 for 200ms",
  "pause leader for 300ms",
  "resume all",
  "resume n3",
  "partition n1 | OTHERS",
  "partition n1 n2 | OTHERS",
  "cut n1->n2",
  "heal",
  "timeout n3",
  "timeout n2",
  "c1 put x 7",
  'say "Something." "More."',
];
const TAG_DEMANDS = [
  "expect linearizable",
  "expect leader",
  "expect committed 3",
  "expect answered 2",
  "expect no leader at 100ms",
  "expect leader n1 at 1s",
  "expect n1 term 2",
];

const SETS = [
  ["heartbeat 50ms", "heartbeat 150ms"],
  ["election-timeout 400ms..700ms", "election-timeout 200ms..250ms"],
  ["client-timeout 100ms", "client-timeout 1s"],
  ["client-tries 2", "client-tries 9"],
  ["no-op on", "no-op off"],
  ["members 3", "members 2"],
  ["pre-vote on"],
  ["check-quorum on"],
  ["reads index", "reads lease", "reads log"],
  ["clock-drift-bound 500"],
  ["batch 1", "batch 3"],
  ["in-flight 2", "in-flight 10"],
  ["gather 4"],
  ["snapshot-every 3", "snapshot-every 8"],
  ["snapshot-chunk 1", "snapshot-chunk 3"],
];

const BUGS = [
  ..."ack-before-sync apply-twice change-before-commit commit-beyond-match".split(" "),
  ..."commit-earlier-term count-old-acks count-votes-twice drop-vote forget-promise".split(" "),
  ..."forget-term forget-vote half-is-enough ignore-prev-term index-before-state".split(" "),
  ..."joint-by-one-majority late-confirmation leader-rewrites lease-after-transfer".split(" "),
  ..."lease-from-answer lease-without-bound longest-log-wins read-before-commit".split(" "),
  ..."read-locally rot-is-torn snapshot-drops-log snapshot-goes-back".split(" "),
  ..."snapshot-without-members snapshot-without-sessions sync-again truncate-always".split(" "),
  ..."two-changes-at-once vote-for-anyone".split(" "),
];

const LAWS = [
  ["latency 5ms..80ms", "latency 1.5ms..30ms heavy", "latency 20ms..40ms normal"],
  ["latency n1->n2 5ms"],
  ["loss 2.5%", "loss 3%"],
  ["loss n1->n2 20%"],
  ["duplicate 4%"],
  ["reorder 6%"],
  ["bandwidth 40KB/s"],
  ["order fifo"],
  ["disk 2ms..20ms"],
  ["timing partial 50ms gst 2s", "timing synchronous 90ms"],
  ["failures crash-stop", "failures crash-recovery"],
  ["drop n3->n1 vote-request #1"],
  ["hold n1->n2 append #2"],
  ["delay n1->n3 stored #2 by 50ms"],
  ["log n1 1 1"],
];

const OPERATIONS = ["put x", "get x", "append x", "cas x 1 2", "put y or get y"];

const ACTIONS = [
  "crash leader",
  "crash n1",
  "kill n2",
  "kill random",
  "restart all",
  "pause leader for 300ms",
  "pause n3",
  "resume all",
  "suspend n2 for 200ms",
  "slow n3 by 5ms for 500ms",
  "wipe n3",
  "disk n2 lies for 500ms",
  "disk n3 fails",
  "disk n1 full",
  "disk leader tears",
  "disk n2 slow by 20ms",
  "disk n2 corrupts last",
  "disk n3 corrupts 2",
  "disk all sound",
  "cut n1->n2",
  "cut n1--n3",
  "cut c1->n2",
  "heal c1--n2",
  "heal",
  "heal n1--n2",
  "heal core",
  "partition n1 | all",
  "partition leader | all",
  "clog n1->n2 for 300ms",
  "drift n2 900ppm",
  "step n2 by -1s",
  "slew n2 by 20ms at 500ppm",
  "timeout n3",
  "tell leader transfer n3",
  "tell leader snapshot",
  "tell leader add n3",
  "tell leader remove n2",
  "tell leader learner n3",
  "tell leader members n1 n2",
  "adversary within 100ms",
  "adversary off",
  "latency 5ms",
  "loss 10%",
  "reorder 5%",
  "order fifo",
  "duplicate 5%",
  "drop n1->n2 append #4",
  "c1 put x 7",
  'say "Something is said." "And something under it."',
];

const EVENTS = ["leader", "commit", "crash", "election", "partition", "answer", "restart"];

const DEMANDS = [
  "expect linearizable",
  "expect leader",
  "expect no leader",
  "expect leader n1 at 1s",
  "expect leader within 1s of crash",
  "expect committed 5",
  "expect answered 10",
  "always one leader per term",
  "never n3 state leader",
  "expect n1 term 2",
  'goal "Crash three" answered 40 after 3 crash',
];

/** Of the catalogue a tag plays these without another engine, and texts like `tagTexts`. */
export const TAG_RUNS = [
  ..."leader-dies first-election split-vote minority-leader old-leader-returns".split(" "),
  ..."deposed asking-first figure-8-rule vote-for-anyone forgotten-vote forgotten-term".split(" "),
];

/** Numbers that look drawn. @param {number} seed */
function drawn(seed) {
  let state = (seed + 1) * 2_654_435_761;
  return (/** @type {number} */ below) => {
    state = (Math.imul(state ^ (state >>> 15), 2_246_822_519) + 0x9e37_79b9) >>> 0;
    return (state >>> 8) % below;
  };
}

/** @param {number} seed */
function text(seed) {
  const draw = drawn(seed);
  /** @template T @param {readonly T[]} all @param {number} most @returns {T[]} */
  const some = (all, most) =>
    Array.from({ length: draw(most + 1) }, () => all[draw(all.length)]).filter(
      (one) => one !== undefined,
    );
  /** @param {string[][]} all @param {string} word */
  const set = (all, word) =>
    all.filter(() => draw(5) === 0).map((values) => word + values[draw(values.length)]);
  const bugs = draw(2) === 0 ? "" : ` with bug ${BUGS[draw(BUGS.length)]}`;
  const actions = Array.from({ length: draw(9) }, (_, place) => {
    const atMs = 250 + 300 * place + draw(280);
    return `at ${atMs}ms ${ACTIONS[draw(ACTIONS.length)]}`;
  });
  return [
    ...(draw(2) === 0 ? [`scenario "Run ${seed}"`, "# What it shows", ""] : []),
    `protocol raft${bugs}`,
    ...(draw(4) === 0 ? [] : [`nodes ${3 + draw(3)}`]),
    ...(draw(4) === 0 ? [] : [`seed ${seed}`]),
    ...set(LAWS, ""),
    ...set(SETS, "set "),
    ...[1, 2, 3].slice(0, 1 + draw(3)).map((client) => {
      const at = draw(3) === 0 ? " at n2" : "";
      return `client c${client}${at} every ${30 + draw(90)}ms ${OPERATIONS[draw(OPERATIONS.length)]}`;
    }),
    ...actions,
    ...(draw(3) === 0 ? [`chaos intensity=${1 + draw(10)} from 400ms until 2s`] : []),
    ...some(EVENTS, 2).map((event) => `when ${event} again say "{node} did it."`),
    ...some(EVENTS, 1).map((event) => `when ${event} by 2s: ${ACTIONS[draw(ACTIONS.length)]}`),
    ...new Set(some(DEMANDS, 3)),
    "end 4s",
    "",
  ].join("\n");
}

/** What people write for a page: elections, faults, reads and writes, captions. @param {number} seed */
function tagText(seed) {
  const draw = drawn(seed);
  const isPlain = draw(10) === 0;
  const count = isPlain ? 3 : 3 + draw(3);
  const names = Array.from({ length: count }, (_, place) => `n${place + 1}`);
  const clients = draw(5);
  const actions = Array.from({ length: draw(8) }, (_, place) => {
    const atMs = 250 + 350 * place + 10 * draw(30);
    const action = TAG_ACTIONS[draw(TAG_ACTIONS.length - (clients > 0 ? 0 : 2))] ?? "";
    // A wall divides two groups.
    const others = names.filter((name) => !action.includes(name)).join(" ");
    const at = draw(5) === 0 ? `${atMs / 1000}s` : `${atMs}ms`;
    return `at ${at} ${action.replace("OTHERS", others)}`;
  });
  return [
    ...(draw(4) === 0 ? [`scenario "Run ${seed}"`, "# What it shows", ""] : []),
    "protocol raft",
    // What people leave out or add.
    ...(isPlain ? [] : [`nodes ${count}`]),
    ...(isPlain || draw(5) === 0 ? [] : [`seed ${seed}`]),
    ...TAG_SETS.filter(() => draw(6) === 0).map((values) => values[draw(values.length)]),
    ...["put x", "get x", "put x", "put y or get y"]
      .slice(0, clients)
      .map((what, place) => `client c${place + 1} every ${40 + draw(140)}ms ${what}`),
    "",
    ...actions,
    ...(draw(9) === 0 ? [] : ["end 4s"]),
    ...(draw(6) === 0 ? ['when leader again say "{node} leads."'] : []),
    ...TAG_DEMANDS.filter(() => draw(10) === 0),
    "",
  ].join("\n");
}

/** So many of them, from this one on. @param {number} first @param {number} count */
export const raftTexts = (first, count) =>
  Array.from({ length: count }, (_, place) => text(first + place));

/** The same of what the small engine plays. @param {number} first @param {number} count */
export const tagTexts = (first, count) =>
  Array.from({ length: count }, (_, place) => tagText(first + place));
