# chapter: Transactions and isolation
# position: 2225
# summary: A younger transaction may wait for an older one, but an older one aborts a younger one that is in its way.
# keywords: wound-wait, deadlock prevention, timestamp, transaction priority, preemption
# button: "Use wait-die" set deadlock wait-die
# button: "Detect deadlocks instead" set deadlock central
# digest: faa58a5bf62c37d5 (world 3, transactions 1)

scenario "Wound-wait: the older transaction takes the lock"
protocol transactions
nodes 2
latency 10ms
disk 1ms
set control locking
set deadlock wound-wait
client c1
client c2

at 10ms c1 begin
at 30ms c2 begin
at 110ms c1 write x 1
at 110ms c2 write y 2
at 220ms c2 write x 2
at 340ms c1 write y 1
at 470ms c1 commit
end 600ms

at 135ms say "T1 locks x, and the younger T2 locks y." "Each will soon want the other's row, which would normally end in a deadlock." # run: this 778e13c495
at 245ms say "T2 asks for x, and waits." "Under wound-wait, a transaction may wait only for an older one." # point: c2 # run: this 778e101d72
at 365ms say "T1 asks for y. It wounds T2 and takes the lock." "To wound a transaction is to abort it. Waits only ever run from younger to older, so they cannot form a cycle." # point: c2 # run: this 778e1c7ba7
at 520ms say "T1 commits without having waited at all." "An old transaction waits only for one that has already voted to commit, which can no longer be wounded." # run: this 778e1778e1

expect c1 outcome committed
expect c2 outcome aborted
