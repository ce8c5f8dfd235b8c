# chapter: Sharding
# position: 3825
# summary: With keys in order of time, range partitioning sends every request for recent data to the last shard.
# keywords: sharding, range partitioning, hot range, hot spot, timestamp key, sequential keys, monotonic key
# digest: eacca1c0dd7800cc (world 3, shards 2)

scenario "A hot range"
protocol shards
nodes 4
set placement ranges
latency 50ms
set keys 1000
set rate 200
set service-time 10ms
set service-times constant
set queue 30
client c1

at 2s set reads newest-keys
end 5s

# button: "Hash the keys" set placement slots

at 1s say "Each shard has a range of keys, numbered from oldest to newest." "While the reads cover all keys, each shard gets about 50 a second." # run: this a5317ed269
at 4s say "Now everybody reads the newest keys, which are all on n4." "n4 refuses about half of the requests while three shards are idle. Hashing the keys would spread them." # point: queue-n4 # run: this a5317a5317

expect overall-errors = 0 at 2s
expect goodput <= 101
expect errors > 70
expect n1 refused 0
