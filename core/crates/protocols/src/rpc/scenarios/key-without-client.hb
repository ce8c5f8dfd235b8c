# chapter: Networks
# position: 130
# summary: If keys do not identify the client, one client can get the reply that was meant for another.
# keywords: idempotency key, key collision, client ID, request ID, deduplication
# button: "Put the client in the key" fix
# digest: 87f2b58b8752a4a7 (world 3, rpc 1)

scenario "Two clients with the same idempotency key"
protocol rpc with bug key-without-client
nodes 1
seed 1
latency 30ms
disk 2ms
set retry until-answered
set keys on
set client-timeout 200ms
client c1
client c2

at 100ms c1 add 10
at 250ms c2 add 5
end 500ms

when answer of c1 say "c1 adds 10, using idempotency key 1." "Each client numbers its own operations from 1. The server stores the key with its reply, 10." # point: key-c1 # run: both 3d94df3115 8c43211122
when request of c2 say "c2 asks to add 5, and also uses key 1." "The bug is that a key does not say which client it belongs to, so the two keys collide." # run: buggy 3d94d3d94d
when repeat say "n1 mistakes c2's request for a retry of c1's." "It repeats the stored reply and does not execute the operation." # point: key-c1 # run: buggy 3d94d3d94d
at 330ms say "c2 gets the reply 10, but its 5 was never added." "c2 believes that it succeeded, so it will not retry. A key must be unique across all clients." # point: c2 counter # run: buggy 3d94d3d94d
when request of c2 say "c2 asks to add 5, with a key that includes its own name." "Both operations have number 1, but their keys are different." # run: fixed 8c4328c432
when answer of c2 say "n1 executes c2's operation, and the counter says 15." "A client ID and a sequence number together identify exactly one operation." # run: fixed 8c4328c432

expect n1 counter 10
expect answered 2
expect violated each client gets its own reply
