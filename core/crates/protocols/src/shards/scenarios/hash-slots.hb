# chapter: Sharding
# position: 3815
# summary: Redis Cluster hashes keys into 16,384 slots, and a new node is given an equal share of the slots.
# keywords: sharding, Redis Cluster, hash slots, CRC16, resharding
# digest: 22f2ee81b6d93a45 (world 3, shards 2)

scenario "Hash slots"
protocol shards
nodes 4
latency 30ms
set placement slots
set spares 1
set keys 10000
set batch 400

at 300ms tell n4 join
end 2500ms

# button: "Switch to hash mod N" set placement modulo
# button: "Switch to a hash ring" set placement ring

at 0s say "A key's slot is its CRC16 modulo 16,384." "The number of slots never changes. A table says which node has which slots." # run: this aec10b7313
when rebalance say "n4 joins, and each old node gives it a quarter of its slots." "The manager chooses the slots, so the shares do not depend on luck." # point: n4 # run: this aec10aec10
when balanced say "Each node has 4,096 slots, and about 2,500 keys." "The price is a table that every client needs, and that can be out of date." # run: this aec10aec10

expect n4 keys > 2450
expect n4 keys < 2550
expect m1 rebalancing no
