# chapter: CRDTs and convergence
# position: 2904
# summary: Both sides of a partition write to one register, which keeps both values until a later write replaces them.
# keywords: multi-value register, MV-register, siblings, concurrent writes, CRDT, availability, stale read, key-value store
# button: "Write 4 at n2" c2 put x 4
# digest: feb7245415f62c9f (world 3, crdt 1)

scenario "Multi-value register"
protocol crdt
nodes 2
seed 1
latency 30ms
disk 1ms
set compare 400ms
client c1 at n1
client c2 at n2

at 20ms partition n1 c1 | n2 c2
at 80ms c1 put x 1
at 240ms c2 put x 2
at 500ms heal
at 920ms c1 get x
at 1100ms c1 put x 3
end 1400ms

when update of n2 say "Both sides of a partition have accepted a write to x." "A replica never waits for the others, so the store stays available." # run: this 41f1c656c1
when merge of n1 say "After the partition, the register keeps both values." "Neither write had seen the other's dot, so neither may replace the other." # point: n1-now # run: this 41f1c25050
at 1020ms say "c1 has read both values, 1 and 2." "No single copy could return that, so the store is not linearizable. The application has to choose or combine them." # run: this 41f1c15d0b
at 1250ms say "c1 has written 3, which replaces both values." "A write replaces every value that its replica has seen." # point: n1-now # run: this 41f1c41f1c

expect n1 x 1 | 2 at 1s
expect n2 x 1 | 2 at 1s
expect n1 x 3
expect n2 x 3
expect violated linearizable
