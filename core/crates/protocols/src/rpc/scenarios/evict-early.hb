# chapter: Networks
# position: 120
# summary: Why a key may only go when its client has done with it.
# keywords: idempotency key, deduplication, cache eviction, retry
# digest: 26cd730faecacff8 (world 3, rpc 1)

scenario "A table too small"
protocol rpc with bug evict-early
nodes 1
seed 1
latency 30ms
disk 2ms
set retry until-answered
set keys on
set client-timeout 200ms
client c1
client c2

drop n1->c1 reply #1
at 100ms c1 add 1
at 200ms c2 add 1
end 600ms

when execute say "n1 adds 1 for c1. The answer gets lost." # run: both fd0a11347f f85303ad74
when answer of c2 say "n1 adds 1 for c2. Its table has room for one key: c1's has to go." # run: buggy fd0a1fd0a1
when retry say "c1 asks again, with its key. Nobody remembers it." # run: buggy fd0a1fd0a1
when answer of c1 say "The counter says 3. A key must stay while its client may ask again." "How long is that? Only the client knows: when it begins something new, it has done with this." # run: buggy fd0a1fd0a1
when answer of c2 say "n1 adds 1 for c2, and keeps c1's idempotency key as well." # run: fixed f8530f8530
when repeat say "c1 retries, and n1 recognises the key." # run: fixed f8530f8530
when answer of c1 say "c1 gets its original answer, and the counter stays at 2." "A key must be kept for as long as its client may retry." # run: fixed f8530f8530

expect n1 counter 3
expect answered 2
expect violated no operation takes effect twice
