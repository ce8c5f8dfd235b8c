# chapter: Sharding
# position: 3810
# summary: With one position on the ring for each node, the shares are very uneven and a newcomer relieves only one neighbour.
# keywords: sharding, consistent hashing, virtual nodes, vnodes, tokens, skew, imbalance
# digest: 23b526714d0eef89 (world 3, shards 2)

scenario "Virtual nodes and even shares"
protocol shards
nodes 5
latency 30ms
set spares 1
set keys 10000
set virtual-nodes 1
set batch 400

at 300ms tell n5 join
end 2500ms

# button: "Use 100 virtual nodes each" set virtual-nodes 100
# button: "Use 6 virtual nodes each" set virtual-nodes 6

at 0s say "With one position each, n4 has 4,376 keys and n1 has 580." "Hashing puts the nodes at random positions, so the arcs between them differ widely." # point: n4 n1 # run: this 266ae1a9be
when rebalance say "n5 lands in n2's arc, and takes keys from n2 alone." "The busiest node, n4, gets no relief." # point: n5 n2 # run: this 266ae266ae
when balanced say "n4 still has more than twice its share." "Many virtual nodes for each node average out the luck. Try 100 of them." # point: n4 # run: this 266ae266ae

expect n1 keys 580
expect n4 keys 4376
expect n5 keys 2071
