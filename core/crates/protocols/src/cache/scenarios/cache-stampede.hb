# chapter: Caching
# position: 4640
# summary: A popular key expires, and every client that misses sends the same slow query to the database.
# keywords: cache stampede, thundering herd, dogpile, hot key, lease, request coalescing, single flight, TTL
# digest: ccdbe1bfbc1cafc0 (world 3, cache 1)

scenario "A cache stampede"
protocol cache with bug no-lease
nodes 1
latency 10ms
set keys 1
set warm on
set ttl 3s
set rate 60
set workers 2
set service-time 400ms
set service-times constant
set client-timeout 2s
client c1
client c2

end 5500ms

# button: "Use leases" fix
# button: "Keep the key for a minute" set ttl 60s

at 2s say "120 requests per second ask for the same key, and all are hits." "The database is idle. It would need 400 ms to compute this value." # run: both 2ef902ef90 5a63d5a63d
at 3s say "The key expires." "Until somebody fills it again, every request misses." # point: entry # run: both 2ef902ef90 5a63d5a63d
at 3500ms say "Dozens of identical queries have piled up at the database." "One would have been enough. The rest will keep it busy for about ten seconds." # point: queue # run: buggy 2ef902ef90
at 3300ms say "One client holds the lease and queries the database." "The cache tells all others to wait, and to ask again shortly." # run: fixed 5a63d5a63d
at 5250ms say "The cache is full again, but the database is still busy." "Any other query now waits behind the herd." # run: buggy 2ef902ef90
at 5250ms say "The database has answered a single query." "The herd waited at the cache, which can take the load." # run: fixed 5a63d5a63d

expect queue-depth >= 40 at 3500ms
expect queue-depth <= 56 at 3500ms
expect queue-depth >= 40 at 5250ms
expect violated one fill per key at a time
