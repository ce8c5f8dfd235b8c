# chapter: Networks
# position: 110
# summary: Why an effect and the key that guards it are stored together or not at all.
# keywords: atomicity, idempotency key, dual write, crash recovery
# digest: 9fc2ee4951d7aa43 (world 3, rpc 1)

scenario "Between two records"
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

when execute say "n1 writes two records: the counter is 1, and the key of who wanted it." # run: buggy 972fb168fd
when crash say "The power fails between the one and the other." # run: buggy 972fbc52c7
when restart say "n1 is back. The effect is on its disk, the key is not." # run: buggy 972fb972fb
when retry say "c1 asks again." # run: both 972fb972fb 29d7529d75
when answer say "The counter says 2. An effect and its key have to be one record." # run: buggy 972fb972fb
when execute say "n1 writes the new counter and the idempotency key as one record." # run: fixed 29d7535f9f
when crash say "The power fails during the write." "The disk keeps either the whole record or none of it." # run: fixed 29d7549f95
when answer say "The counter says 1. The request was applied exactly once." # run: fixed 29d7529d75

expect n1 counter 2
expect answered 1
expect violated no operation takes effect twice
