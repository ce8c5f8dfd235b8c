# chapter: Caching
# position: 4650
# summary: Clients delete a key whenever the overloaded database refuses them, which keeps it overloaded.
# keywords: feedback loop, cache stampede, thundering herd, metastable failure, error handling, Facebook 2010 outage
# digest: 9fe983bb554eb46c (world 3, cache 1)

scenario "Errors during a stampede"
protocol cache with bug no-lease, error-deletes-key
nodes 1
latency 25ms
set keys 1
set warm on
set ttl 2s
set rate 140
set workers 1
set queue 2
set service-time 200ms
set service-times constant
client c1

end 6s

# button: "Fix both bugs" fix
# button: "Use a queue of 100" set queue 100

at 2s say "A popular key expires, and a stampede begins." "The database can take only three of the queries." # point: entry # run: buggy 6a3a66a3a6
when invalidate say "A client gets an error, and deletes the key." "It takes the error to mean that the cached value is bad." # run: buggy 6a3a66a3a6
at 5500ms say "Every fill is deleted at once, so the stampede never ends." "Errors cause misses, and misses cause errors. Facebook had such a loop in 2010." # point: entry # run: buggy 6a3a66a3a6
at 3s say "The key expired, and one client with a lease has filled it again." "The others waited, so the database saw no stampede." # run: fixed 8c4988c498

expect errors > 100
expect violated one fill per key at a time
