# chapter: Networks
# position: 100
# summary: Why what knows a retry must survive whatever its effects survive.
# keywords: idempotency key, deduplication, durability, crash recovery
# digest: 11c7eeae541721d1 (world 3, rpc 1)

scenario "The table in memory"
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

when execute say "n1 adds 1 on its disk, and notes the key in memory." # run: buggy a317741dcd
when crash say "Its answer is lost, and then n1 loses power." # run: both a3177dda90 6208608446
when restart say "n1 is back: the counter is on disk, the keys are gone." # run: buggy a3177a3177
when retry say "c1 asks again, with the key of its first try." # run: both a3177a3177 6208662086
when answer say "The counter says 2. The table must last as long as what it protects." # run: buggy a3177a3177
when execute say "n1 adds 1, and stores the key on disk with the counter." # run: fixed 62086321d0
when restart say "n1 restarts with both the counter and the key." # run: fixed 6208662086
when answer say "n1 repeats its first answer, and the counter stays at 1." "The deduplication table is as durable as the data." # run: fixed 6208662086

expect n1 counter 2
expect answered 1
expect violated no operation takes effect twice
