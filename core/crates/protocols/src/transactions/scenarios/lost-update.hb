# chapter: Transactions and isolation
# position: 2110
# summary: Two deposits read the same balance, and the second overwrites the first.
# keywords: lost update, read committed, P4, read-modify-write, race condition, isolation level
# button: "Use snapshot isolation" set control snapshot
# button: "Use two-phase locking" set control locking
# digest: e4f95cde346b1f03 (world 3, transactions 1)

scenario "Lost update under read committed"
protocol transactions
nodes 1
latency 10ms
disk 1ms
set control read-committed
set accounts 1
client c1
client c2

at 10ms c1 begin
at 40ms c2 begin
at 100ms c1 read x
at 130ms c2 read x
at 220ms c1 write x 110
at 270ms c2 write x 120
at 380ms c1 commit
at 500ms c2 commit
end 620ms

at 155ms say "T1 and T2 both read a balance of 100." "T1 wants to deposit 10, and T2 wants to deposit 20. The balance should end at 130." # point: T1-1 T2-1 # run: this e9503dbbc5
at 290ms say "T1 writes 110, and T2 has to wait to write 120." "Writers take an exclusive lock on the row, so no one overwrites uncommitted data." # point: T2-2 # run: this e9503a5b9b
at 405ms say "T1 commits, and T2's write goes ahead." "The lock only delayed the write. T2 had already computed 120 from the old balance." # run: this e950343040
at 530ms say "T2 commits. The balance is 120, and T1's deposit is lost." "T2 read x before T1 changed it, yet wrote x after T1. Neither order of the two explains that." # point: committed # run: this e9503e9503

expect violated no lost updates
expect n1 x 120
