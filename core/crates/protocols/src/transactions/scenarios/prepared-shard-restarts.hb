# chapter: Transactions and isolation
# position: 2185
# summary: A shard that has voted yes restores its locks from its log, and asks the coordinator how the transaction ended.
# keywords: distributed transaction, sharding, two-phase commit, prepared transaction, crash recovery, cross-shard transaction
# button: "Heal the network" heal
# button: "Crash the coordinator" crash n1
# digest: 7112a4a35fd6f9d8 (world 3, transactions 1)

scenario "A shard restarts in the middle of a commit"
protocol transactions
nodes 2
latency 10ms
disk 1ms
set control locking
set server-timeout 300ms
client c1
client c2

at 10ms c1 transfer x y 30
at 140ms crash n2
at 220ms cut n1->n2
at 260ms restart n2
at 290ms c2 read y
at 420ms heal
end 700ms

at 100ms say "T1 moves 30 from x on shard n1 to y on shard n2." "Both shards must commit it or neither, so the coordinator on n1 will use two-phase commit." # run: this 62d054a004
at 160ms say "n2 votes yes and crashes. T1 commits all the same." "The vote was on n2's disk before it was sent, so the coordinator can rely on it." # run: this 62d0560fa9
at 265ms say "n2 restarts and restores T1's lock from its log." "It cannot hear the coordinator, so it does not know whether T1 has committed." # point: row-y # run: this 62d05049a9
at 340ms say "T2 wants to read y, and has to wait." "Either value of y could be the wrong one until n2 learns the decision." # point: c2 # run: this 62d05acdc8
when answer of c2 say "n2 has learned the decision, and T2 reads {value}." "The coordinator repeats a commit until every shard has acknowledged it." # run: this 62d0562d05

expect c2 answer 130
expect n1 x 70
