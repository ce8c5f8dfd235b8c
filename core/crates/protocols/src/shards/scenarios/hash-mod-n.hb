# chapter: Sharding
# position: 3805
# summary: When keys are placed by their hash modulo the number of nodes, a fifth node moves four fifths of them.
# keywords: sharding, hash mod N, modulo, rehashing, consistent hashing
# digest: b9f0ed3e2fc42107 (world 3, shards 2)

scenario "Hash mod N"
protocol shards
nodes 5
latency 30ms
set placement modulo
set spares 1
set keys 10000
set batch 600

at 300ms tell n5 join
end 3s

# button: "Switch to a hash ring" set placement ring
# button: "Switch to jump hash" set placement jump

at 0s say "Each key is on the node with the number hash mod 4." "That spreads the keys very evenly, as long as there are four nodes." # run: this a682bd5e16
when rebalance say "n5 joins, and four fifths of the keys have to move." "A key stays only if its hash leaves the same remainder for 4 and for 5." # point: n5 # run: this a682ba682b
when drained of n1 say "n1 has sent keys to all four other nodes." "Most of this copying only swaps keys between nodes that were there before." # point: n1 # run: this a682ba682b
when balanced say "The shares are even again, after about 8,000 keys were copied." "Moving 2,000 keys would have been enough to give n5 its share." # run: this a682ba682b

expect m1 moves 7961
expect m1 rebalancing no
