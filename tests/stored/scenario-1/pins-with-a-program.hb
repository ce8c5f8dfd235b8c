# digest: e0eb632076839f40 (world 3, maelstrom 3)
scenario "Stored pins of a program"
protocol maelstrom
nodes 2
set workload echo
at 1s cut n0--lin-kv
at 1500ms heal
end 6s
at 2s say "The program's lines are part of the pin." # run: this ba590ba590

| const node = require("./node"); // # is no comment here
|
| node.on("echo", (request) => node.reply(request, { type: "echo_ok", echo: request.body.echo }));
| node.main();
