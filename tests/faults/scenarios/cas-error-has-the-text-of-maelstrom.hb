# Published solutions of Gossip Glomers read the current value from the text of a failed cas.
protocol maelstrom
nodes 3
set workload g-counter
set rate 20
set time-limit 2s
set recovery 1s
end 10s
expect results are valid

| const node = require("./node");
| let last = 0;
| async function add(delta) {
|   for (;;) {
|     const from = last;
|     try {
|       await node.rpc("lin-kv", { type: "cas", key: "sum", from, to: from + delta, create_if_not_exists: true });
|       return (last = from + delta);
|     } catch (error) {
|       const found = /current value (\d+) is not \d+/.exec(error.text ?? error.message);
|       if (!found) throw new Error("unexpected text: " + (error.text ?? error.message));
|       last = Number(found[1]);
|     }
|   }
| }
| node.on("add", async (request) => { await add(request.body.delta); node.reply(request, { type: "add_ok" }); });
| node.on("read", async (request) => node.reply(request, { type: "read_ok", value: await add(0) }));
| node.main();
