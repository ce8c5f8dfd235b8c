# chapter: CRDTs and convergence
# position: 2910
# summary: A Merkle tree with too few leaves sends hundreds of equal keys along with the one that differs.
# keywords: Merkle tree, tree depth, overstreaming, anti-entropy, repair, Cassandra
# button: "Use 1,024 leaves" set tree-depth 10; end 1100ms
# digest: 13ff0e49a2912b0f (world 3, dynamo 2)

scenario "A Merkle tree that is too shallow"
protocol dynamo
nodes 2
seed 1
latency 30ms
disk 1ms
set n 2
set w 1
set anti-entropy merkle
set tree-depth 2
set compare 600ms
set n2 compare 60s
client c1 at n1

drop n1->n2 store #1
at 0s tell all load 1000
at 100ms c1 put x 1
end 850ms

when written say "The replicas share 1,000 keys, and n2 misses a write to x." "Their Merkle trees have only 4 leaves." # run: this 724dc724dc
when send-leaves say "{node} finds the leaf that differs, and sends its {index} keys." "A hash shows that a leaf differs, but not in which of its keys." # point: n1-leaf n2-leaf # run: this 724dc724dc
at 780ms say "n2 has x = 1. All other keys were sent for nothing." "This is called overstreaming. A deeper tree sends fewer keys, but needs more memory and more round trips." # point: n2-key # run: this 724dc724dc

expect n2 x 1
expect n2 bytes-sent > 10000
