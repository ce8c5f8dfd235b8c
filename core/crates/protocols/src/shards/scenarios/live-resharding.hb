# chapter: Sharding
# position: 3840
# summary: Two keys move to a new node while a client writes, and ASK and MOVED redirections lead it to the right place.
# keywords: sharding, resharding, rebalancing, slot migration, Redis Cluster, MOVED, ASK, ASKING, redirect, shard map
# digest: 4e14918ecb588c67 (world 3, shards 2)

scenario "Moving keys while clients write"
protocol shards
nodes 3
latency 30ms
set placement ranges
set spares 1
set keys 8
set batch 1
set batch-pause 400ms
set service-times constant
client c1

at 100ms tell n3 join
at 320ms c1 put user4 A
at 500ms c1 put user5 B
at 1100ms c1 get user5
end 1400ms

# button: "Crash the source, n2" crash n2
# button: "Read user4 now" c1 get user4

when importing say "n3 joins, and is told to import user4 and user5 from n2." "The target gets ready first, because the source is about to send clients there." # point: n3 # run: this 8cc384614b
when delete say "n3 has stored user4, so n2 deletes it." "Until all keys have moved, n2 is still the owner of both." # point: n3-user4 # run: this 8cc384614b
when ask say "n2 no longer has user4, and answers ASK n3." "The client sends this one request to n3, and does not change its map." # point: n2-user4 # run: this 8cc384a52f
at 540ms say "user5 is still on n2, so n2 takes that write itself." "The new value will move along with the key." # point: n2-user5 # run: this 8cc38a90cf
when new-map of n3 say "All keys have moved, and n3 becomes their owner." "The target gets the new map first, and then the source." # run: this 8cc38a90cf
when moved say "c1 still has the old map, so n2 answers MOVED n3." "This time the client updates its map. It reads B from n3." # point: c1 # run: this 8cc388cc38

expect answered 3
expect n3 keys 2
expect c1 epoch 3
expect linearizable
