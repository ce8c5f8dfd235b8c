// A wrong answer: the only counter is on n0, which the others cannot always reach.
const node = require("./node");

let count = 0;
node.show(() => ({ count }));

node.on("generate", async (request) => {
  const own = node.nodeId() === "n0";
  const id = own ? ++count : (await node.rpc("n0", { type: "generate" })).id;
  node.reply(request, { type: "generate_ok", id });
});

node.main();
