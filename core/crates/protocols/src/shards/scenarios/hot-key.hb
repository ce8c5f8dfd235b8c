# chapter: Sharding
# position: 3820
# summary: Half of all requests ask for one key, which overloads its shard however the keys are hashed.
# keywords: sharding, hot key, hot spot, hot shard, celebrity problem, skew
# digest: 65b3fdccbc9e3b24 (world 3, shards 2)

scenario "A hot key"
protocol shards
nodes 5
set placement slots
set spares 1
latency 50ms
set keys 1000
set rate 200
set service-time 10ms
set service-times constant
set queue 30
client c1

at 2s set popularity hot-key
at 4500ms tell n5 join
end 7500ms

# button: "Keep the reads even" remove at 2s set popularity
# button: "Give each shard 2 workers" set workers 2

at 1s say "Four shards share 200 reads a second." "Each can serve 100 a second, so there is plenty of room." # run: this e6a1949452
at 3500ms say "Now half of all reads ask for user0, and its shard overflows." "The total load has not changed, and the other shards have less to do than before." # point: queue-n1 # run: this e6a1979aa0
at 7400ms say "A fifth shard does not help." "A hash spreads different keys. All requests for one key still go to one node." # point: queue-n5 # run: this e6a19e6a19

expect overall-errors = 0 at 2s
expect errors > 0 at 3500ms
expect errors > 0
