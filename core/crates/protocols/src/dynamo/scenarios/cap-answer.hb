# chapter: Quorums and replication
# position: 1495
# summary: With a sloppy quorum, both sides of a partition keep answering, so reads are stale and writes conflict.
# keywords: CAP theorem, AP, network partition, partition tolerance, availability, sloppy quorum, hinted handoff, siblings, eventual consistency, Dynamo
# button: "Use a strict quorum" set quorum strict
# button: "Heal the partition" heal
# digest: 0852a5f461fb2dd1 (world 3, dynamo 2)

scenario "CAP: choosing availability"
protocol dynamo
nodes 5
seed 2
latency 20ms..40ms
disk 1ms
set quorum sloppy
client c1 at n1
client c2 at n4

at 100ms partition n1 n2 n3 c1 | n4 n5 c2
at 200ms c1 put x 1
at 400ms c2 put x 2
at 1s c1 get x
at 1100ms c2 get x
at 1700ms heal
at 2600ms c1 get x
at 2700ms c2 get x
end 3s

when partition say "A partition cuts c2, n4 and n5 off from the replicas of x." "The CAP theorem says that a store must now give up consistency or availability. This one will keep answering." # run: this c42e0075f3
when written of n1 say "c1's write, x = 1, reaches two replicas and succeeds." "x is stored on n1, n2 and n3, and a write needs W = 2 copies." # run: this c42e08c8f3
when hint say "c2 writes x = 2. No replica replies, so {node} stands in." "This is a sloppy quorum: any server may store the write, with a hint that names the replica it is meant for." # point: {node} # run: this c42e05f0dc
when written of n4 say "n4 and n5 have stored x = 2, so this write succeeds too." "The store is available on both sides, but neither side knows of the other's write." # run: this c42e05f0dc
when read of n1 say "c1 reads x = 1, although x = 2 was written later." "This stale read is the price of availability. The store is not linearizable." # point: c1 # run: this c42e056123
when read of n4 say "c2 reads x = 2 on the other side." "The two clients see different values. A single copy could not have given both answers." # point: c2 # run: this c42e0c5810
when heal say "The partition heals." "n4 and n5 can now follow their hints and hand x = 2 over to the replicas." # run: this c42e0744ca
when delivered say "{to} receives x = 2 and keeps it beside x = 1." "Neither writer had seen the other's value, so neither write may replace the other. They become siblings." # point: {to} # run: this c42e0744ca
at 2900ms say "Both clients now read both values, 1 and 2." "The replicas have converged, which is eventual consistency. It is up to the application to merge the siblings." # run: this c42e0c42e0

expect c1 answer ok at 390ms
expect c2 answer ok at 990ms
expect n5 hints x for n2 at 1690ms
expect c1 answer 1 at 1690ms
expect c2 answer 2 at 1690ms
expect answered 4 at 1690ms
expect n1 x 1 | 2
expect n2 x 1 | 2
expect n3 x 1 | 2
expect n4 hints none
expect c1 answer 1 | 2
expect c2 answer 1 | 2
expect acknowledged writes are not lost
expect replicas converge through anti-entropy
expect violated reads see acknowledged writes
expect violated linearizable
