# chapter: Quorums and replication
# position: 1497
# summary: Compare plays this one partition under Raft, ABD, Dynamo and a CRDT, and shows what each of them gives up.
# keywords: CAP theorem, PACELC, network partition, availability, stale read, lost write, convergence, latency, harvest and yield
# figure: ring
# compare: raft abd dynamo crdt
# button: "Require majorities" set r 3; set w 3
# button: "Heal the partition" heal
# digest: 8e48dfa37dca4a3d (world 3, dynamo 2)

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
client c1 at n1
client c2 at n4

at 400ms c1 put x 1
at 700ms c2 get x
at 1s partition n1 n2 n3 c1 | n4 n5 c2
at 1300ms c1 put x 2
at 1900ms c2 get x
at 2400ms c1 get x
at 3s heal
at 4s c2 get x
end 4400ms

at 0s say "c1 and c2 share the key x, which is stored on five replicas." "Each request waits for only two of them, so even a small side of a partition can answer." # run: this 98f565c70a
when answer of c2 say "c1 has written x = 1, and c2 reads 1." "While the network works, the write reaches every replica long before the read does." # run: this 98f56e7ffa
when partition say "A partition puts one client on each side." "The side with n4 and n5 has no majority. A protocol must either leave c2 waiting or answer with data that may be stale." # point: c1 c2 # run: this 98f56cb932
at 1450ms say "c1 writes x = 2, which cannot reach n4 or n5." "Two replicas on c1's side have stored the write, so it is acknowledged." # run: this 98f56bee88
at 2050ms say "c2 reads the old value, 1, although x = 2 has been written." "Dynamo has stayed available on both sides, and has given up consistency to do so." # run: this 98f564e728
when heal say "The partition heals, so n4 and n5 can catch up." "The replicas compare their data in the background, and copy what they have missed." # run: this 98f5640a35
at 4150ms say "c2 reads x = 2. Its only stale read was during the partition." "Choose Compare in the More menu to see what Raft, ABD and a CRDT would have answered on each side, and what each of them costs." # run: this 98f5698f56

expect linearizable at 1900ms
expect c2 answer 1 at 2900ms
expect c2 answer 2
expect violated reads see acknowledged writes by 3s
expect violated linearizable by 3s
