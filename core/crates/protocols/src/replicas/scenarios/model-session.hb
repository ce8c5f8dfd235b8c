# chapter: Consistency models
# position: 3230
# summary: A single session guarantee protects a client from one anomaly and leaves the others.
# keywords: consistency model, session guarantees, read your writes, monotonic reads, causal consistency, client-centric consistency
# digest: 3a451ea41e5f3231 (world 3, replicas 1)
# button: "Ask for all guarantees" set guarantees all
# button: "Ask for no guarantees" set guarantees none

scenario "Consistency models: read your writes"
protocol replicas
nodes 3
seed 1
latency 30ms
disk 1ms
set guarantees read-your-writes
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

when wait say "c1 has written x = 1, and reads it from n3, which lags." "Clients ask for one session guarantee only, read your writes. c1's token covers its write, so the read waits." # run: this a29b3fc7a4
when answer of c2 say "c2 reads x = 1 from n2." "c2 has written nothing, so this guarantee gives it no token." # run: this a29b3ce923
at 670ms say "c2 reads x again, from n3, and finds nothing." "c2 has lost sight of a write that it had seen. Causal consistency forbids that, but read your writes does not." # point: c2-answer-2 # run: this a29b327622
at 830ms say "n3 has caught up, and c1 reads its own write." "The one guarantee that was asked for still holds." # run: this a29b327622

expect answered 8
expect clients read their own writes
expect violated reads never go back in time
expect violated reads respect causality
expect violated one order explains all reads
expect violated linearizable
