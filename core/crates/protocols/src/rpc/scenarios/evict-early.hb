# chapter: Networks
# position: 120
# summary: A server must keep an idempotency key for as long as its client may retry.
# keywords: idempotency key, deduplication, cache eviction, key expiry, duplicate request cache, retry
# button: "Keep every client's key" fix
# button: "Make room for two keys" set table-size 2
# digest: 26cd730faecacff8 (world 3, rpc 1)

scenario "An idempotency key evicted too early"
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

when execute say "n1 adds 1 for c1 and records c1's idempotency key." "The reply will be lost, so n1 will need this key to recognise c1's retry." # point: key-c1 # run: both fd0a11347f f85303ad74
when answer of c2 say "n1 has added 1 for c2, and evicted c1's key to make room." "The idempotency table holds only one key. A real table is larger, but it also fills up under load." # point: lost-key-c1 # run: buggy fd0a1fd0a1
when retry say "c1 retries with a key that n1 no longer has." "To n1, the retry looks like a new operation." # point: lost-key-c1 # run: buggy fd0a1fd0a1
when answer of c1 say "Two operations have raised the counter to 3." "A key must be kept while its client may retry. Here it would be safe to drop once that client starts its next operation." # point: counter # run: buggy fd0a1fd0a1
when answer of c2 say "n1 has added 1 for c2, and still has c1's key." "The idempotency table keeps the latest key of every client." # point: key-c1 # run: fixed f8530f8530
when repeat say "c1 retries, and n1 recognises the key." "n1 repeats the stored reply instead of adding 1 again." # run: fixed f8530f8530
when answer of c1 say "c1 gets its original reply, and the counter stays at 2." "A key must be kept for as long as its client may retry." # run: fixed f8530f8530

expect n1 counter 3
expect answered 2
expect violated no operation takes effect twice
