# chapter: Transactions and isolation
# position: 2140
# summary: The database tracks read-write conflicts and aborts the transaction that would complete a write skew.
# keywords: serializable snapshot isolation, SSI, dangerous structure, pivot, serialization failure, PostgreSQL, write skew
# button: "Use snapshot isolation" set control snapshot
# button: "Use two-phase locking" set control locking
# name: c1 Alice
# name: c2 Bob
# digest: 1632bf684fc7d5eb (world 3, transactions 1)

scenario "Serializable snapshot isolation"
protocol transactions
nodes 1
latency 10ms
disk 1ms
set control serializable-snapshot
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
end 680ms

at 155ms say "Alice and Bob each see two doctors on call." "They read from snapshots without waiting, but the database remembers what they have read." # point: T1-2 T2-2 # run: this 2dd63f464a
at 335ms say "Each goes off call, writing a row that the other has read." "Each arrow is a read-write conflict: the reader did not see the write, so it must come first." # point: T1-3 T2-3 # run: this 2dd630f490
at 435ms say "Alice commits, because she is the first to ask." "Bob might still abort, so there is no reason to refuse her." # run: this 2dd6371f10
at 550ms say "The database refuses Bob's commit." "One read-write conflict leads to his transaction and another leaves it. Every anomaly of snapshot isolation has such a pair." # point: T2-4 # run: this 2dd632dd63
at 620ms say "Bob is still on call." "If he tries again, his new snapshot will show that Alice has left." # point: committed # run: this 2dd632dd63

expect refused = 1
expect n1 alice off
expect n1 bob on
