# chapter: Networks
# position: 90
# summary: Use one idempotency key per operation, not per attempt.
# keywords: idempotency key, retry, duplicate request, exactly-once, deduplication
# button: "Reuse the key for retries" fix
# button: "Deliver the first reply" remove drop
# digest: ed2c52ec89338c68 (world 3, rpc 1)

scenario "A new idempotency key for every retry"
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

when execute say "n1 adds 1 and records the request's idempotency key." "If a request with this key arrives again, n1 will repeat its reply instead of adding." # point: key-c1 # run: both a1314a1314 321d0321d0
when lost say "The reply is lost." "c1 cannot tell that the operation took effect, so it will retry after its timeout." # run: both a1314a1314 321d0321d0
when retry say "c1 retries, but with a new key: 1.2 instead of 1.1." "The bug is that the client generates the key inside its retry loop." # run: buggy a1314a1314
when answer say "n1 treated the retry as new, so the counter says 2." "A client must create the key once per operation, and reuse it for every attempt." # point: counter # run: buggy a1314a1314
when retry say "c1 retries with the same idempotency key." "The key identifies the operation, not the attempt." # run: fixed 321d0321d0
when answer say "n1 repeats its first reply, and the counter stays at 1." "n1 found the key in its table, so it did not execute the operation again." # point: key-c1 # run: fixed 321d0321d0

expect n1 counter 2
expect answered 1
expect violated no operation takes effect twice
