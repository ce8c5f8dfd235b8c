# chapter: Consistency models
# position: 3220
# summary: In a causally consistent store, two clients can each miss the other's write.
# keywords: consistency model, causal consistency, sequential consistency, store buffering, Dekker, concurrent writes, COPS
# figure: history
# button: "Read x in site B" c3 get x
# button: "Read y in site A" c1 get y
# digest: 29e4dcb6e0b46b57 (world 3, causal-store 1)

scenario "Consistency models: causal"
protocol causal-store
nodes 4
seed 1
latency 30ms
disk 1ms
latency n1->n3 500ms
latency n4->n2 500ms
set resend 2s
client c1 at n1
client c2 at n2
client c3 at n3

at 200ms c1 put x 1
at 400ms c1 get x
at 450ms c2 get x
at 600ms c2 get x
at 900ms c3 put y 1
at 1050ms c1 put x 2
at 1250ms c3 get x
at 1300ms c1 get y
end 1900ms

at 670ms say "c1 reads its own write, and c2 reads it twice." "Each site answers by itself, and sends its writes to the other site in the background." # run: this 778674286a
at 1120ms say "c3 has written y = 1, and c1 has written x = 2." "The writes are concurrent, and each is still on its way to the other site." # run: this 77867c72d5
at 1370ms say "c3 misses x = 2, and c1 misses y = 1." "In any single order, one of the writes comes first and the other client must see it. Causal consistency needs no such order." # point: c1 c3 # run: this 7786777867

expect answered 8
expect reads respect causality
expect violated one order explains all reads
expect violated linearizable
