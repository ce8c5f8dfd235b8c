// A wrong answer: a node appends to logs that it does not own.
const node = require("./node");

// These hold only the keys that this node owns.
const logs = {};
const committed = {};
node.show(() => ({ logs: Object.keys(logs).length }));

/** What an owner does with one of its keys. */
const operations = {
  append(key, msg) {
    const log = (logs[key] ??= []);
    log.push([log.length, msg]);
    return log.length - 1;
  },
  read: (key, from) => (logs[key] ?? []).slice(from),
  commit: (key, offset) => (committed[key] = Math.max(committed[key] ?? 0, offset)),
  committed: (key) => committed[key],
};

function ownerOf(key) {
  let hash = 0;
  for (const character of key) hash = (hash * 31 + character.codePointAt(0)) % 1_000_003;
  return node.nodeIds()[hash % node.nodeIds().length];
}

/** Runs an operation on each [key, argument] pair, and returns the results by key. */
function runHere(operation, pairs) {
  const run = operations[operation];
  return Object.fromEntries(pairs.map(([key, argument]) => [key, run(key, argument)]));
}

/** Does the same at the keys' owners, with at most one request to each. */
async function runAtOwners(operation, pairs) {
  const parts = node.nodeIds().map(async (owner) => {
    const owned = pairs.filter(([key]) => ownerOf(key) === owner);
    if (owned.length === 0) return {};
    if (owner === node.nodeId()) return runHere(operation, owned);
    // There is no retry, because repeating an append would store the message twice.
    return (await node.rpc(owner, { type: "run", operation, pairs: owned })).results;
  });
  return Object.assign({}, ...(await Promise.all(parts)));
}

node.on("run", (request) => {
  const { operation, pairs } = request.body;
  node.reply(request, { type: "run_ok", results: runHere(operation, pairs) });
});

node.on("send", async (request) => {
  const { key, msg } = request.body;
  const offsets = runHere("append", [[key, msg]]);
  node.reply(request, { type: "send_ok", offset: offsets[key] });
});

node.on("poll", async (request) => {
  const msgs = await runAtOwners("read", Object.entries(request.body.offsets));
  node.reply(request, { type: "poll_ok", msgs });
});

node.on("commit_offsets", async (request) => {
  await runAtOwners("commit", Object.entries(request.body.offsets));
  node.reply(request, { type: "commit_offsets_ok" });
});

node.on("list_committed_offsets", async (request) => {
  const pairs = request.body.keys.map((key) => [key]);
  const offsets = await runAtOwners("committed", pairs);
  node.reply(request, { type: "list_committed_offsets_ok", offsets });
});

node.main();
