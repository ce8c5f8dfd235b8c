# chapter: Caching
# position: 4660
# summary: The caches restart empty, the database gets ten times its usual load, and they cannot fill again.
# keywords: cold cache, cache warming, cache node failure, hit ratio, cascading failure, metastable failure, sharded cache, consistent hashing, Slack 2022 outage
# digest: bcddf68bbe9af810 (world 3, cache 1)

scenario "Losing the cache"
protocol cache
nodes 3
latency 5ms
set keys 400
set capacity 120
set warm on
set ttl 3600s
set rate 200
set workers 2
set service-time 40ms
set queue 100
set client-timeout 500ms
set lease 500ms
set lease-retry 250ms
client c1

at 3s kill n1 n2 n3
at 5s restart n1 n2 n3
end 11s

at 2500ms say "Three caches answer 90% of 200 requests per second." "The database gets the other 20, and could take 50." # run: this 8c8417b55c
at 3s say "A faulty rollout stops all three caches." "Every request now goes to the database." # run: this 8c841c97fb
at 4750ms say "The database gets ten times its usual load." "Its queue holds 2 seconds of work, but clients wait only half a second." # run: this 8c841c97fb
at 5s say "The caches are back, but they are empty." "They fill only when a client gets a row from the database in time." # run: this 8c8418c841
at 10500ms say "No answer comes in time, so the caches stay empty." "The outage sustains itself until the load is throttled or the queue is shortened." # run: this 8c8418c841

expect d1 requests-per-second <= 28 at 2500ms
expect d1 requests-per-second >= 180 at 4750ms
expect goodput = 0
expect n1 entries 0
