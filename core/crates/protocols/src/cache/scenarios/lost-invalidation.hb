# chapter: Caching
# position: 4620
# summary: A writer crashes before it deletes the cached value, which stays stale until it expires.
# keywords: cache invalidation, lost invalidation, TTL, time to live, expiry, bounded staleness, dual write
# digest: a815a79ff2ccd815 (world 3, cache 1)

scenario "A lost invalidation"
protocol cache
nodes 1
latency 30ms
disk 5ms
set service-times constant
set ttl 750ms
client c1
client c2

at 20ms c1 get x
at 200ms c2 put x 1
at 265ms crash c2
at 400ms c1 get x
at 600ms c1 get x
at 1s c1 get x
end 1250ms

# button: "Keep values for a minute" set ttl 60s
# button: "Do not crash c2" remove at 265ms crash

when crash say "c2 writes x = 1, but crashes before it can invalidate x." "The database and the cache cannot be changed in one atomic step." # point: c2 # run: this 36807de42a
at 665ms say "The cache keeps answering x = 0." "It has no way to know that the value is stale." # point: n1-x # run: this 36807b6204
at 1180ms say "The entry has expired, so c1 finally reads x = 1." "The time to live, here 750 ms, bounds how long a lost invalidation does harm." # run: this 3680736807

expect n1 hits 2
expect n1 x 0 at 700ms
expect n1 x 1
expect stale values expire
