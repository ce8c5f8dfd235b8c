// A wrong answer: a write overwrites whatever was added since the read.
const node = require("./node");

const store = node.seqKv;

node.on("add", async (request) => {
  const sum = await store.read("sum", 0);
  await store.write("sum", sum + request.body.delta);
  node.reply(request, { type: "add_ok" });
});

node.on("read", async (request) => {
  // Writing a new value moves this node to the store's newest state, and it never goes back.
  await store.write(`barrier-${node.nodeId()}`, node.newMsgId());
  node.reply(request, { type: "read_ok", value: await store.read("sum", 0) });
});

node.main();
