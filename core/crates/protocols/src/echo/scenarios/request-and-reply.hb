# chapter: Start here
# position: 15
# summary: A client sends a request over the network, and a server sends back a reply.
# keywords: node, client, server, message, request, reply, latency, round trip, space-time diagram
# button: "Send another request" c1 echo again
# button: "Crash the server" crash n1
# digest: d91d268df29abf0a (world 3, echo 1)

scenario "A request and its reply"
protocol echo
nodes 1
seed 1
latency 20ms..40ms
client c1

at 100ms c1 echo hello
end 800ms

when request say "Client c1 sends a request to server n1." "Each node has its own line, and time runs to the right. A message is an arrow, which slopes because it takes time to arrive." # run: this 032eb032eb
when echo say "n1 receives the request and echoes it back." "c1 cannot see this. A node learns about other nodes only from the messages that reach it." # point: n1 # run: this 032eb032eb
when answer say "The reply arrives, one round trip after the request." "Only now does c1 know that n1 has handled its request." # point: c1 # run: this 032eb032eb

expect answered 1
expect n1 echoes 1
expect linearizable
