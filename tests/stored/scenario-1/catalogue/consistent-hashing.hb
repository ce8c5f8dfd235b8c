# chapter: Sharding
# position: 3800
# summary: A fifth node joins a hash ring and takes about a fifth of the keys, while all other keys stay where they are.
# keywords: sharding, consistent hashing, hash ring, ketama, virtual nodes, rebalancing, Karger
# digest: b8565eb7cbb171d8 (world 3, shards 1)

scenario "Consistent hashing"
protocol shards
nodes 5
latency 30ms
set spares 1
set keys 10000
set virtual-nodes 6
set batch 400

at 300ms tell n5 join
end 2500ms

at 0s say "Four nodes share 10,000 keys on a hash ring." "Nodes and keys are hashed onto the same circle. A key belongs to the next virtual node clockwise." # run: this 11b133e871
when rebalance say "n5 joins, and only a fifth of the keys move." "n5 adds six virtual nodes, and each takes over part of one arc." # run: this 11b1311b13
when drained of n2 say "The old nodes hand over their arcs, one node after another." "Every key that moves goes to n5. No key moves between the old nodes." # run: this 11b1311b13
when balanced say "n5 now has 2,062 keys, and the other 7,938 have not moved." "With hash mod N, the same join would have moved 80% of the keys." # run: this 11b1311b13

expect m1 moves 2062
expect n5 keys 2062
expect m1 rebalancing no
