# chapter: Caching
# position: 4600
# summary: A client misses, fills the cache from the database and then hits, until a write deletes the cached value.
# keywords: cache, caching, look-aside, cache-aside, lazy loading, cache hit, cache miss, invalidation, memcached, Redis
# digest: c60da9f7d1f0024f (world 3, cache 1)

scenario "A look-aside cache"
protocol cache
nodes 1
latency 30ms
disk 5ms
set service-times constant
client c1

at 20ms c1 get x
at 250ms c1 get x
at 380ms c1 put x 1
at 580ms c1 get x
end 820ms

when miss say "c1 asks the cache, n1, for x and misses." "The client itself reads the database, d1, and then puts the value into the cache." # run: this 26c44c8515
at 310ms say "The second read is a hit." "It takes less than half as long, and the database does no work." # run: this 26c447443a
when invalidate say "To write, c1 updates the database and then deletes the cached value." "The write is finished only when the cache has confirmed that." # run: this 26c44af162
at 760ms say "The next read misses, and fetches the new value." "The database is the source of truth, so deleting from the cache is always safe." # run: this 26c4426c44

expect n1 x 1
expect n1 hits 1
expect n1 misses 2
expect answered = 4
