# chapter: CRDTs and convergence
# position: 1538
# summary: Without a Merkle tree, a replica sends a thousand keys to repair one.
# keywords: anti-entropy, full synchronization, bandwidth, Merkle tree, replica synchronization
# button: "Use a Merkle tree" set anti-entropy merkle; set tree-depth 10; end 1100ms
# digest: c8bf18fd866b945a (world 3, dynamo 2)

scenario "Anti-entropy without a tree"
protocol dynamo
nodes 2
seed 1
latency 30ms
disk 1ms
set n 2
set w 1
set anti-entropy on
set compare 600ms
set n2 compare 60s
client c1 at n1

drop n1->n2 store #1
at 0s tell all load 1000
at 100ms c1 put x 1
end 800ms

when written say "The replicas share 1,000 keys, and n2 misses a write to x." "Neither knows in which key they differ." # point: n1-key n2-key # run: this 2163921639
when compare say "n1 starts anti-entropy by sending all 1,001 keys." "It would have to send just as much if the replicas were equal." # point: keys # run: this 2163921639
when compared say "n2 has x = 1, at a cost of 56 kB." "It took only one round trip, but a Merkle tree finds the same key with 1.7 kB." # point: n2-key # run: this 2163921639

expect n2 x 1
expect n1 bytes-sent > 56000
