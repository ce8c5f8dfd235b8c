# chapter: Transactions and isolation
# position: 2205
# summary: A probe follows the waits from shard to shard, and finds a deadlock when it returns to its sender.
# keywords: edge chasing, probe, Chandy-Misra-Haas, distributed deadlock detection, wait-for graph
# button: "Use a central detector" set deadlock central
# button: "Use wait-die" set deadlock wait-die
# digest: 527d4aa1e31caf18 (world 3, transactions 1)

scenario "Edge chasing: a probe finds the cycle"
protocol transactions
nodes 3
latency 10ms
disk 1ms
set control locking
set deadlock probes
set accounts 3
client c1
client c2
client c3

at 10ms c1 begin
at 20ms c2 begin
at 30ms c3 begin
at 100ms c1 write x 1
at 100ms c2 write y 2
at 100ms c3 write z 3
at 200ms c1 write y 1
at 230ms c2 write z 2
at 260ms c3 write x 3
at 590ms c2 commit
at 640ms c1 commit
end 700ms

at 125ms say "Three transactions each lock a row on a different shard." "Each will keep its exclusive lock until it ends." # run: this e376d415ff
at 280ms say "Each now waits for the next one's row." "There is no central detector, and no node will ever hold the whole graph." # point: c1 c2 c3 # run: this e376d843ec
at 475ms say "T3's shard sends a probe to T1, which T3 is waiting for." "Only a cycle's youngest member needs to find it, so probes go only to transactions older than their sender." # run: this e376d843ec
at 495ms say "T1 is blocked too, so the probe moves on to T2." "A probe follows the edges of the wait-for graph. It is dropped if it reaches a transaction that is running." # run: this e376d843ec
when suspect say "The probe finds that T2 waits for its sender, T3." "It has gone around a cycle. A second pass confirms that none of the waits has ended meanwhile." # run: this e376d843ec
when victim say "T3 is aborted, and the other two can finish." "Edge chasing needs no central node, but it takes longer as the cycle grows." # point: c3 # run: this e376d843ec

expect c1 outcome committed
expect c2 outcome committed
expect c3 outcome aborted
