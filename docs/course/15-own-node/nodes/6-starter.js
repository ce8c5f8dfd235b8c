const node = require("./node");

node.on("txn", (request) => {
  // TODO: Store each write, and fill in the value of each read.
  const txn = request.body.txn.map(([kind, key, value]) => [kind, key, value]);
  node.reply(request, { type: "txn_ok", txn });
});

node.main();
