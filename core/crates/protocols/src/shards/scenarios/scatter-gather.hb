# chapter: Sharding
# position: 3830
# summary: A query without the shard key goes to every shard, so it costs as much as one read on each.
# keywords: sharding, scatter-gather, cross-shard query, secondary index, shard key, fan-out
# digest: eec17d0705f59773 (world 3, shards 2)

scenario "Queries to every shard"
protocol shards
nodes 4
set placement slots
latency 50ms
set keys 1000
set rate 200
set service-time 10ms
set service-times constant
set queue 30
client c1

at 2s set scatter-percent 50
end 5s

# button: "Use eight shards" nodes 8

at 1s say "A read that names its key goes to one shard." "With 200 reads a second, each of the four shards is about half busy." # run: this a0aadd15f5
at 4500ms say "Half of the requests now ask every shard, and all four overflow." "Each shard gets all 100 queries a second and its share of the reads. More shards would not reduce the queries." # point: clients # run: this a0aada0aad

expect overall-errors = 0 at 2s
expect n1 refused > 0
expect n2 refused > 0
expect n3 refused > 0
expect n4 refused > 0
