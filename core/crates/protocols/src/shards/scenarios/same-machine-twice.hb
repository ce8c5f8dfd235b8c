# chapter: Sharding
# position: 3812
# summary: Replicas go to the next virtual nodes on the ring, and two of those can belong to the same machine.
# keywords: sharding, consistent hashing, replica placement, replication factor, preference list, virtual nodes, Cassandra, Dynamo
# digest: 33438059f8d79a0e (world 3, shards 2)

scenario "Two replicas on one machine"
protocol shards with bug same-machine-twice
nodes 3
latency 30ms
set virtual-nodes 2
set replicas 2

at 1s crash n2
end 1500ms

# button: "Skip the same machine" fix
# button: "Keep three replicas" set replicas 3

at 0s say "The ring chooses two replicas for each of 1,000 keys." "The first is the key's owner, and the second is found by walking on clockwise." # run: both b2505e4d79 ce65e153f2
at 500ms say "For 125 keys, both replicas are on n2." "Two of n2's virtual nodes are neighbours, and the walk does not notice that they are one machine." # point: n2 # run: buggy b2505e4d79
at 500ms say "The walk skips n2's second virtual node, and goes on to n3." "Every key has its replicas on two different machines." # run: fixed ce65e153f2
when crash say "n2 crashes, and those 125 keys have no live replica." "Two replicas were meant to survive any one failure." # point: n2 # run: buggy b2505b2505
when crash say "n2 crashes, and every key still has a replica on a running machine." # run: fixed ce65ece65e

expect violated replicas are on different machines
