# chapter: CRDTs and convergence
# position: 1537
# summary: A Merkle tree finds the one key in a thousand that differs by comparing 21 hashes.
# keywords: Merkle tree, anti-entropy, logarithmic cost, bandwidth, round trips, replica synchronization
# button: "Run without the tree" set anti-entropy on
# button: "Use only 4 leaves" set tree-depth 2
# digest: 810dbadedf84a200 (world 3, dynamo 2)

scenario "One key in a thousand"
protocol dynamo
nodes 2
seed 1
latency 30ms
disk 1ms
set n 2
set w 1
set anti-entropy merkle
set tree-depth 10
set compare 600ms
set n2 compare 60s
client c1 at n1

drop n1->n2 store #1
at 0s tell all load 1000
at 100ms c1 put x 1
end 1100ms

when written say "The replicas share 1,000 keys, and n2 misses a write to x." "Each replica keeps a Merkle tree with 1,024 leaves over its keys." # run: this c531ac531a
when descend of n2 say "The roots differ, so the replicas start to descend." "They take turns. Each message carries two hashes, and halves the number of keys in question." # point: n1-root n2-root # run: this c531ac531a
when send-leaves say "After 21 hashes, they have found the leaf that differs." "That is the root and two hashes on each of ten levels. Twice as many keys would need only one more level." # point: n1-leaf n2-leaf # run: this c531ac531a
at 1050ms say "n2 has x = 1, at a cost of 1.7 kB." "Sending all keys would have taken 56 kB. The price of the saving is time: one message for each level." # point: n2-key # run: this c531ac531a

expect n2 x 1
expect n1 bytes-sent < 1000
expect n2 bytes-sent < 1000
