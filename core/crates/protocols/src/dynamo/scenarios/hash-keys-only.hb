# chapter: CRDTs and convergence
# position: 2911
# summary: A Merkle tree that covers only the names of keys cannot see that a value is stale.
# keywords: Merkle tree, anti-entropy, stale replica, silent divergence, versions
# button: "Hash the versions too" fix
# digest: 5e75be2e49b1bf71 (world 3, dynamo 2)

scenario "Merkle trees: what the hashes must cover"
protocol dynamo with bug hash-keys-only
nodes 2
seed 1
latency 30ms
disk 1ms
set n 2
set w 1
set anti-entropy merkle
set tree-depth 2
set compare 400ms
set n2 compare 60s
client c1 at n1

drop n1->n2 store #2
at 0s tell all load 8
at 20ms c1 put x 1
at 200ms c1 put x 2
end 650ms

at 280ms say "n1 has x = 2, but n2 missed that write and still has x = 1." "Anti-entropy should notice this and repair it." # point: n1-key n2-key # run: both 6980169801 0f6d00f6d0
when hashes-match say "The roots are equal, so nothing is repaired." "The trees cover only the names of the keys, and both replicas have a key called x. n2 stays stale." # point: n1-root n2-root # run: buggy 6980169801
when descend of n2 say "The roots differ, because they cover the versions too." "The replicas descend to the leaf that holds x." # point: n1-root n2-root # run: fixed 0f6d00f6d0
at 600ms say "n2 now has x = 2." "A hash must cover everything that replicas are meant to agree on." # point: n2-key # run: fixed 0f6d00f6d0

expect n2 x 1
expect violated equal hashes mean equal data
expect violated replicas converge through anti-entropy
