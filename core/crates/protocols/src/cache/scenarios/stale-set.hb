# chapter: Caching
# position: 4610
# summary: A slow reader puts an old value back into the cache after a writer has deleted it.
# keywords: stale set, cache invalidation, race condition, lease, cache consistency, stale cache, memcache, cache-aside
# digest: 95fc45767a9032c5 (world 3, cache 1)

scenario "A slow reader and a write"
protocol cache with bug no-lease
nodes 1
latency 30ms
disk 5ms
set service-times constant
client c1
client c2
delay c1->n1 set #1 by 220ms

at 20ms c1 get x
at 180ms c2 put x 1
at 480ms c2 get x
end 720ms

# button: "Use leases" fix

at 165ms say "c1 misses, and reads x = 0 from the database, d1." "It sends that value to the cache, n1, but the message is slow." # run: both 54e6a936fc 3bf04e853f
when invalidate say "Meanwhile c2 writes x = 1, and deletes x from the cache." "There is no value to delete yet." # point: d1-x # run: both 54e6ae033f 3bf043d3ad
when fill say "c1's old value arrives, and the cache stores it." "The delete has come and gone, so only expiry will remove this value." # point: n1-x # run: buggy 54e6ae033f
when reject-fill say "c1's old value arrives, and the cache rejects it." "The delete cancelled the lease that c1 got with its miss." # run: fixed 3bf043d3ad
at 545ms say "c2 reads x = 0, although it has just written 1." "This race is called a stale set. Leases prevent it." # point: c2 # run: buggy 54e6a54e6a
at 660ms say "c2 misses, and fills the cache with x = 1." "A value enters the cache only if nothing was deleted since its miss." # run: fixed 3bf043bf04

expect n1 x 0
expect d1 x 1
expect violated no stale hit after a finished write
