# chapter: Networks
# position: 110
# summary: An effect and its idempotency key must be written atomically, or a crash can separate them.
# keywords: atomicity, atomic write, idempotency key, dual write, crash recovery, deduplication
# button: "Write one atomic record" fix
# button: "Run it without the crash" remove at 150ms crash; remove at 200ms restart
# digest: 9fc2ee4951d7aa43 (world 3, rpc 1)

scenario "An effect stored without its idempotency key"
protocol rpc with bug two-records
nodes 1
seed 10
latency 30ms
disk 40ms
set retry until-answered
set keys on
set client-timeout 200ms
client c1

at 100ms c1 add 1
at 150ms crash n1
at 200ms restart n1
end 700ms

when execute say "n1 writes the counter and the key as two separate records." "The idempotency key is what lets n1 recognise a retry. Neither record is safely on disk yet." # point: key-c1 counter # run: buggy 972fb168fd
when crash say "n1 crashes after only the first record has reached the disk." "The two writes are not atomic, so a crash can come between them." # run: buggy 972fbc52c7
when restart say "n1 restarts with the counter at 1, but without the key." "Nothing in its idempotency table shows that it has executed this operation." # point: lost-key-c1 # run: buggy 972fb972fb
when execute say "n1 writes the counter and the key as one record." "The idempotency key is what lets n1 recognise a retry." # point: key-c1 counter # run: fixed 29d7535f9f
when crash say "n1 crashes during the write." "The disk keeps either the whole record or none of it." # run: fixed 29d7549f95
when retry say "c1 times out and retries with the same key." "n1 crashed before it could reply, so c1 does not know whether the operation took effect." # run: both 972fb972fb 29d7529d75
when answer say "n1 has added 1 again, so the counter says 2." "An effect and its key must be stored atomically, in one record or one transaction." # point: counter # run: buggy 972fb972fb
when answer say "The counter says 1: the operation took effect once." "Because the effect and the key are stored atomically, n1 can never have one without the other." # run: fixed 29d7529d75

expect n1 counter 2
expect answered 1
expect violated no operation takes effect twice
