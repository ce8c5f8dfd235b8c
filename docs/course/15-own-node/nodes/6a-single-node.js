const node = require("./node");

const values = new Map();
node.show(() => ({ keys: values.size }));

// The handler never waits, so transactions run one after another.
node.on("txn", (request) => {
  const txn = request.body.txn.map(([kind, key, value]) => {
    if (kind === "w") values.set(key, value);
    return [kind, key, values.get(key) ?? null];
  });
  node.reply(request, { type: "txn_ok", txn });
});

node.main();
