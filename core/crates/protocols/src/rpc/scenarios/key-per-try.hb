# chapter: Networks
# position: 90
# summary: Why a key belongs to a wish and not to a message.
# keywords: idempotency key, retry, duplicate request, exactly-once
# digest: ed2c52ec89338c68 (world 3, rpc 1)

scenario "A key for each try"
protocol rpc with bug key-per-try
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
end 600ms

when execute say "n1 adds 1, and notes the key that came with it." # run: both a1314a1314 321d0321d0
when lost say "Its answer gets lost." # run: both a1314a1314 321d0321d0
when retry say "c1 asks again. But its library makes a new key for every try." # run: buggy a1314a1314
when answer say "It says 2. A key must belong to the wish, not to the message." # run: buggy a1314a1314
when retry say "c1 retries with the same idempotency key." # run: fixed 321d0321d0
when answer say "n1 repeats its first answer, and the counter stays at 1." "There is one key for each operation, not for each attempt." # run: fixed 321d0321d0

expect n1 counter 2
expect answered 1
expect violated no operation takes effect twice
