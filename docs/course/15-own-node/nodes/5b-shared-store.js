const node = require("./node");

const store = node.linKv;

/** Replaces a value with change(value), and starts again if another request gets there first. */
async function update(key, initial, change) {
  for (;;) {
    const before = await store.read(key, initial);
    const after = change(before);
    if (await store.cas(key, before, after, { create: true })) return after;
  }
}

node.on("send", async (request) => {
  const { key, msg } = request.body;
  // One compare-and-set both takes the offset and stores the message, so a log has no holes.
  const log = await update(`log-${key}`, [], (old) => [...old, [old.length, msg]]);
  node.reply(request, { type: "send_ok", offset: log.length - 1 });
});

node.on("poll", async (request) => {
  const msgs = {};
  const reads = Object.entries(request.body.offsets).map(async ([key, from]) => {
    msgs[key] = (await store.read(`log-${key}`, [])).slice(from);
  });
  await Promise.all(reads);
  node.reply(request, { type: "poll_ok", msgs });
});

node.on("commit_offsets", async (request) => {
  const updates = Object.entries(request.body.offsets).map(([key, offset]) =>
    update(`committed-${key}`, 0, (old) => Math.max(old, offset)),
  );
  await Promise.all(updates);
  node.reply(request, { type: "commit_offsets_ok" });
});

node.on("list_committed_offsets", async (request) => {
  const offsets = {};
  const reads = request.body.keys.map(async (key) => {
    const offset = await store.read(`committed-${key}`, null);
    if (offset !== null) offsets[key] = offset;
  });
  await Promise.all(reads);
  node.reply(request, { type: "list_committed_offsets_ok", offsets });
});

node.main();
