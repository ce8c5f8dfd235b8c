# chapter: Quorums and replication
# position: 1465
# summary: Two concurrent writes to a shopping cart are both kept, until a client reads them and writes a merged value.
# keywords: siblings, concurrent writes, write conflict, conflict resolution, version vector, shopping cart, Dynamo, Riak, eventual consistency
# figure: ring
# button: "Let the last write win" set conflicts last-write-wins
# digest: 98762bd5fa3e663f (world 3, dynamo 2)

scenario "Dynamo: merging siblings"
protocol dynamo
nodes 3
seed 1
latency 20ms..40ms
disk 1ms
set anti-entropy off
client c1 at n1
client c2 at n2
client c3 at n3

at 20ms c1 put cart tea
at 20ms c2 put cart jam
at 300ms c3 get cart
at 600ms c3 put cart tea-jam
end 1200ms

when put say "c1 puts tea in the cart while c2 puts jam in it." "The writes are concurrent: neither client has seen the other's. No leader decides which comes first." # run: this fbf66ca7b8
when siblings say "{node} receives both versions, and keeps them as siblings." "Each write carries a version vector of what its client had seen. Neither covers the other, so neither may replace it." # point: {node}-values # run: this fbf66ca7b8
when answer of c3 say "c3 reads the cart and gets both values." "A single copy would have one value, so this is not linearizable. But no write is lost, and the application can merge them." # point: c3-result # run: this fbf6623bbf
when put of n3 say "c3 merges the siblings and writes tea-jam." "Its version vector shows that it has seen both siblings, so this write replaces them both." # point: n3-values # run: this fbf66fbf66
at 750ms say "All three replicas hold the one merged value." "Carts are easy to merge. For data such as a bank balance, there may be no correct way to do it." # run: this fbf66fbf66

expect c3 answer jam | tea at 590ms
expect n1 cart tea-jam at 750ms
expect n2 cart tea-jam at 750ms
expect acknowledged writes are not lost
expect violated linearizable
