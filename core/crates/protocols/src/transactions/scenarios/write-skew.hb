# chapter: Transactions and isolation
# position: 2135
# summary: Two doctors each see that the other is on call, and both go off call.
# keywords: write skew, snapshot isolation, G2-item, anti-dependency, dependency graph, serialization graph, doctors on call
# button: "Run it as serializable" set control serializable-snapshot
# button: "Use two-phase locking" set control locking
# name: c1 Alice
# name: c2 Bob
# digest: e38eef1d83844122 (world 3, transactions 1)

scenario "Write skew: no doctor on call"
protocol transactions
nodes 1
latency 10ms
disk 1ms
set control snapshot
set accounts 0
set doctors 2
client c1
client c2

at 10ms c1 begin
at 40ms c2 begin
at 100ms c1 scan
at 130ms c2 scan
at 270ms c1 write alice off
at 310ms c2 write bob off
at 410ms c1 commit
at 480ms c2 commit
end 600ms

at 65ms say "Alice and Bob both want to go off call." "The hospital's rule is that a doctor may leave only if another one is on call." # run: this a8ae31c5ec
at 155ms say "Each of them checks, and sees two doctors on call." "Both read from a snapshot, which will not change while they run." # point: T1-2 T2-2 # run: this a8ae3b75ba
at 335ms say "Each of them writes their own row." "Snapshot isolation stops two transactions from writing the same row, but these rows are different." # point: T1-3 T2-3 # run: this a8ae3338d6
at 435ms say "Alice commits, which leaves one doctor on call." "Bob's snapshot still shows her on call, so his check is now out of date." # point: committed # run: this a8ae378453
at 510ms say "Bob commits too, and no doctor is on call." "This is write skew. Each read a row that the other replaced, so each would have to come first in a serial order." # point: committed # run: this a8ae3a8ae3

expect violated no write skew
expect n1 alice off
expect n1 bob off
