const node = require("./node");

/** For each key, the write with the highest timestamp. */
const latest = new Map();
/** A Lamport clock, which ticks once for each transaction. */
let clock = 0;
node.show(() => ({ keys: latest.size, clock }));

/** All nodes order writes alike: by time, then by node, then by place in the transaction. */
function isNewer(write, old) {
  if (write.time !== old.time) return write.time > old.time;
  return write.origin === old.origin ? write.step > old.step : write.origin > old.origin;
}

function apply(write) {
  clock = Math.max(clock, write.time);
  const old = latest.get(write.key);
  if (old === undefined || isNewer(write, old)) latest.set(write.key, write);
}

node.on("txn", (request) => {
  clock += 1;
  const txn = request.body.txn.map(([kind, key, value], step) => {
    if (kind === "r") return [kind, key, latest.get(key)?.value ?? null];
    const write = { key, value, time: clock, origin: node.nodeId(), step };
    apply(write);
    // The reply does not wait for this, so a partition cannot delay it.
    for (const peer of node.peers()) node.retryRPC(peer, { type: "replicate", write });
    return [kind, key, value];
  });
  node.reply(request, { type: "txn_ok", txn });
});

node.on("replicate", (request) => {
  apply(request.body.write);
  node.reply(request, { type: "replicate_ok" });
});

node.main();
