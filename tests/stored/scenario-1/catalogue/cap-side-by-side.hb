# chapter: Quorums and replication
# position: 1497
# summary: Compare plays this one partition under Raft, ABD, Dynamo and a CRDT, and shows what each of them gives up.
# keywords: CAP theorem, PACELC, network partition, availability, stale read, lost write, convergence, latency, harvest and yield
# digest: 02feaac0695912fe (world 3, dynamo 2)

scenario "CAP side by side"
protocol dynamo
nodes 5
seed 2
latency 20ms..40ms
disk 1ms
set n 5
set quorum as-set
set r 2
set w 2
client c1 at n1 every 250ms put x or get x
client c2 at n4 every 250ms put x or get x

at 1s partition n1 n2 n3 c1 | n4 n5 c2
at 3s heal
end 4400ms

at 100ms say "Two clients read and write the same key." "Here each request waits for two of five replicas. The same clients and faults can run under any key-value protocol." # run: this 71e28b7ef9
when partition say "A partition puts one client on each side." "The side with n4 and n5 has no majority. A protocol must either leave c2 waiting or answer with data that may be stale." # run: this 71e2808cea
when heal say "The partition heals, and the replicas catch up." "Press Compare to see what Raft, ABD and a CRDT would have answered on each side, and what each of them costs." # run: this 71e2871e28

expect violated reads see acknowledged writes
expect violated linearizable
