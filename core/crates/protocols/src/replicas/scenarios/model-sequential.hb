# chapter: Consistency models
# position: 3210
# summary: A sequentially consistent store may return stale data, but one order of all operations explains every read.
# keywords: consistency model, sequential consistency, stale read, linearizability, real-time order, program order, follower reads
# digest: d129997c34314d75 (world 3, replicas 1)
# button: "Ask for no guarantees" set guarantees none
# button: "Remove the lag" remove at 150ms latency

scenario "Consistency models: sequential"
protocol replicas
nodes 3
seed 1
latency 30ms
disk 1ms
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

when wait say "c1 has written x = 1, and reads it from n3, which lags." "All writes go through one log. Each client's token keeps it from moving backwards in that log, so the read waits." # run: this 222e119cbb
at 830ms say "c1 reads its own write, and c2 reads it twice." "So far, the answers are those of a linearizable store." # run: this 222e16320a
at 1290ms say "c3 has written y = 1, and c1 has written x = 2." "c3 now asks n3 for x. Its token is 2, the index of its own write, so n3 need not wait for x = 2 at index 3." # run: this 222e1ee054
at 1530ms say "c3 reads x = 1, although x = 2 had already completed." "This stale read is not linearizable. It is sequentially consistent: one order has c3's read before c1's second write." # point: c3-answer-2 # run: this 222e1222e1

expect answered 8
expect one order explains all reads
expect violated linearizable
