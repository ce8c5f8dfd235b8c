# chapter: Consistency models
# position: 3240
# summary: An eventually consistent store promises only that the replicas agree in the end.
# keywords: consistency model, eventual consistency, convergence, read your writes, replication lag, stale read
# digest: dbbe14bd8167173d (world 3, replicas 1)
# button: "Ask for read your writes" set guarantees read-your-writes
# button: "Ask for all guarantees" set guarantees all

scenario "Consistency models: eventual"
protocol replicas
nodes 3
seed 1
latency 30ms
disk 1ms
set guarantees none
client c1 at n3
client c2 at n2
client c3 at n3

at 150ms latency n1->n3 500ms
at 200ms c1 put x 1
at 400ms c1 get x
at 450ms c2 get x
at 600ms c2 get x
at 900ms c3 put y 1
at 1050ms c1 put x 2
at 1250ms c3 get x
at 1300ms c1 get y
end 1900ms

when answer of c1 say "c1 writes x = 1, which n3 does not have yet." "Clients ask for no guarantees, so they carry no tokens and no read ever waits." # run: this 71b4b20e5f
at 470ms say "c1 reads x from n3, and finds nothing." "c1 does not even see its own write. Eventual consistency says nothing about what a read returns in the meantime." # point: c1-answer-2 # run: this 71b4bd1b22
at 670ms say "c2 reads x = 1 from n2, and then nothing from n3." "The anomalies of the stronger models remain possible too." # point: c2-answer-2 # run: this 71b4b02ab3
at 1660ms say "The writes have stopped, and n3 has caught up." "All replicas now have the same data. That is the only thing that eventual consistency promises." # run: this 71b4b71b4b

expect answered 8
expect n3 x 2
expect n3 y 1
expect violated clients read their own writes
expect violated reads never go back in time
expect violated reads respect causality
expect violated one order explains all reads
expect violated linearizable
