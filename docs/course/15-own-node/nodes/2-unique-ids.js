const node = require("./node");

let count = 0;
node.show(() => ({ count }));

node.on("generate", (request) => {
  count += 1;
  // No other node has this name, and this node never repeats a count.
  node.reply(request, { type: "generate_ok", id: `${node.nodeId()}-${count}` });
});

node.main();
