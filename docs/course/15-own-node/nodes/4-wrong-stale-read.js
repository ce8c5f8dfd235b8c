// A wrong answer: a read may return an old sum.
const node = require("./node");

const store = node.seqKv;

node.on("add", async (request) => {
  // The compare-and-set fails if the read was stale, or if another node has added since.
  for (;;) {
    const sum = await store.read("sum", 0);
    if (await store.cas("sum", sum, sum + request.body.delta, { create: true })) break;
  }
  node.reply(request, { type: "add_ok" });
});

node.on("read", async (request) => {
  node.reply(request, { type: "read_ok", value: await store.read("sum", 0) });
});

node.main();
