# chapter: CRDTs and convergence
# position: 1536
# summary: Two replicas compare hashes from the root down, and find the one key in which they differ.
# keywords: Merkle tree, hash tree, anti-entropy, replica synchronization, Dynamo, Cassandra, Riak, repair
# button: "Write another key" c1 put y 2
# button: "Run without the tree" set anti-entropy on
# digest: 00b1109ae6e21104 (world 3, dynamo 2)

scenario "Merkle trees"
protocol dynamo
nodes 2
seed 1
latency 30ms
disk 1ms
set n 2
set w 1
set anti-entropy merkle
set tree-depth 3
set compare 400ms
set n2 compare 60s
client c1 at n1

drop n1->n2 store #1
at 0s tell all load 50
at 100ms c1 put x 1
end 950ms

when written say "n1 stores x = 1, but the copy for n2 is lost." "The replicas also share 50 other keys. Neither knows that they now differ, or in which key." # point: n1-key n2-key # run: this d2e84d2e84
when compare say "n1 starts anti-entropy by sending a single hash." "It is the root of a Merkle tree. Each leaf is the hash of a few keys, and every other node is the hash of its two children." # point: n1-root # run: this d2e84d2e84
when descend of n2 say "The roots differ, so n2 sends the root's two children." "Each child covers half of the keys." # point: n2-root # run: this d2e84d2e84
when descend of n1 say "One half is equal, so n1 descends only into the other." "Equal hashes mean equal data, so one comparison has ruled out half of the keys." # run: this d2e84d2e84
when send-leaves say "{node} has found the leaf that differs, and sends its keys." "The other replica merges them, and answers with any versions that {node} lacks." # point: n1-leaf n2-leaf # run: this d2e84d2e84
at 620ms say "n2 now has x = 1." "The replicas compared 7 hashes, and sent the keys of only one of the 8 leaves." # point: n2-key # run: this d2e84d2e84
when hashes-match say "In the next round, the roots are equal." "A single hash has shown that the replicas agree on every key." # point: n1-root n2-root # run: this d2e84d2e84

expect n2 x 1 at 620ms
expect equal hashes mean equal data
