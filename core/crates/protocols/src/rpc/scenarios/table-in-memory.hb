# chapter: Networks
# position: 100
# summary: The table of idempotency keys must be as durable as the data.
# keywords: idempotency key, deduplication table, durability, crash recovery, volatile state, stable storage
# button: "Store the keys on disk" fix
# button: "Run it without the crash" remove at 200ms crash; remove at 250ms restart
# digest: 11c7eeae541721d1 (world 3, rpc 1)

scenario "Idempotency keys across a crash"
protocol rpc with bug table-in-memory
nodes 1
seed 1
latency 30ms
disk 2ms
set retry until-answered
set keys on
set client-timeout 200ms
client c1

drop n1->c1 reply #1
at 100ms c1 add 1
at 200ms crash n1
at 250ms restart n1
end 600ms

when execute say "n1 writes the counter to disk, but keeps the key in memory." "The idempotency key is what lets n1 recognise a retry of this operation." # point: key-c1 # run: buggy a317741dcd
when execute say "n1 writes both the counter and the key to disk." "The idempotency key is what lets n1 recognise a retry of this operation." # point: key-c1 # run: fixed 62086321d0
when crash say "The reply is lost, and then n1 crashes." "A crash erases everything in memory. Only what is on disk survives." # run: both a3177dda90 6208608446
when restart say "n1 restarts with the counter at 1, but with no keys." "It has kept the effect of the operation and forgotten that it executed it." # point: lost-key-c1 # run: buggy a3177a3177
when restart say "n1 restarts with both the counter and the key." "It rebuilds its idempotency table from the disk." # point: key-c1 # run: fixed 6208662086
when retry say "c1 times out and retries with the same key." "The client follows the rules, and relies on n1 to recognise the key." # run: both a3177a3177 6208662086
when answer say "n1 has added 1 again, so the counter says 2." "The idempotency table must be as durable as the data that it protects." # point: counter # run: buggy a3177a3177
when answer say "n1 repeats its first reply, and the counter stays at 1." "The idempotency table is as durable as the data, so deduplication works across a crash." # point: key-c1 # run: fixed 6208662086

expect n1 counter 2
expect answered 1
expect violated no operation takes effect twice
