const node = require("./node");

// TODO: Each node has its own sum. Keep the counter in node.seqKv instead.
let sum = 0;

node.on("add", async (request) => {
  sum += request.body.delta;
  node.reply(request, { type: "add_ok" });
});

node.on("read", async (request) => {
  node.reply(request, { type: "read_ok", value: sum });
});

node.main();
