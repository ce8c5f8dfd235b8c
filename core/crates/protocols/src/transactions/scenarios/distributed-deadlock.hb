# chapter: Transactions and isolation
# position: 2200
# summary: No shard sees a cycle by itself, so a central detector joins their wait-for graphs.
# keywords: distributed deadlock, global wait-for graph, centralized deadlock detection, deadlock victim, sharding
# button: "Use edge chasing" set deadlock probes
# button: "Use wound-wait" set deadlock wound-wait
# button: "Search only local graphs" bug local-graphs-only
# digest: e338dddbc2620735 (world 3, transactions 1)

scenario "Distributed deadlock: three shards, one cycle"
protocol transactions
nodes 3
latency 10ms
disk 1ms
set control locking
set deadlock central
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
at 570ms c2 commit
at 630ms c1 commit
end 700ms

at 125ms say "Three transactions each lock a row on a different shard." "Each will keep its exclusive lock until it ends." # run: this e3db9d78c6
at 280ms say "Each now waits for the next one's row. This is a deadlock." "Every shard sees just one wait, which looks harmless. The cycle exists only in the combined graph." # point: c1 c2 c3 # run: this e3db97035f
at 414ms say "n2 reports its wait to the detector on n1." "A shard sends its part of the wait-for graph once a wait has lasted for 200 ms." # run: this e3db97035f
when suspect say "The detector joins the three reports and finds the cycle." "The reports are from different moments, so it first asks the shards whether the waits still exist." # point: n1 # run: this e3db97035f
when victim say "The cycle is confirmed, and T3 is aborted." "One victim is enough to break a cycle. The youngest is chosen, as it has usually done the least work." # point: c3 # run: this e3db97035f
at 680ms say "T2 gets its lock and commits, and then so does T1." "The deadlock cost one abort, and the time that it took to notice." # run: this e3db9e3db9

expect c1 outcome committed
expect c2 outcome committed
expect c3 outcome aborted
