// A wrong answer: each write is also sent before its transaction commits.
const node = require("./node");

/** For each key, the write with the highest timestamp. */
const latest = new Map();
/** A Lamport clock, which ticks once for each transaction. */
let clock = 0;
node.show(() => ({ keys: latest.size, clock }));

/** Installs all writes of a committed transaction at once. */
function apply({ writes, time, origin }) {
  clock = Math.max(clock, time);
  for (const [key, value] of writes) {
    const old = latest.get(key);
    const isNewer = !old || time > old.time || (time === old.time && origin > old.origin);
    if (isNewer) latest.set(key, { value, time, origin });
  }
}

node.on("txn", (request) => {
  const buffer = new Map();
  const txn = request.body.txn.map(([kind, key, value]) => {
    if (kind === "w") {
      buffer.set(key, value);
      const commit = { writes: [[key, value]], time: clock + 1, origin: node.nodeId() };
      node.send(node.peers()[0], { type: "replicate", commit });
    }
    return [kind, key, buffer.get(key) ?? latest.get(key)?.value ?? null];
  });
  if (buffer.size > 0) {
    const commit = { writes: [...buffer], time: clock + 1, origin: node.nodeId() };
    apply(commit);
    for (const peer of node.peers()) node.retryRPC(peer, { type: "replicate", commit });
  }
  node.reply(request, { type: "txn_ok", txn });
});

node.on("replicate", (request) => {
  apply(request.body.commit);
  node.reply(request, { type: "replicate_ok" });
});

node.main();
