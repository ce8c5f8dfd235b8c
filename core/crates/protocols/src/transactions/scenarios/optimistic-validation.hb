# chapter: Transactions and isolation
# position: 2170
# summary: Transactions run without locks, and one that has read outdated data is aborted when it tries to commit.
# keywords: optimistic concurrency control, OCC, validation, read set, write set, certification, Kung and Robinson, FoundationDB
# button: "Use two-phase locking" set control locking
# button: "Run it as read committed" set control read-committed
# digest: 9c648dfb36111678 (world 3, transactions 1)

scenario "Optimistic concurrency control"
protocol transactions
nodes 1
latency 10ms
disk 1ms
set control optimistic
set accounts 1
client c1
client c2

at 10ms c1 begin
at 40ms c2 begin
at 100ms c1 read x
at 130ms c2 read x
at 220ms c1 write x 110
at 270ms c2 write x 120
at 360ms c1 commit
at 440ms c2 commit
end 620ms

at 155ms say "T1 and T2 both read a balance of 100." "They take no locks. The server only notes what each of them has read." # run: this 58fed08547
at 295ms say "Both write x, and neither has to wait." "Each write stays private to its transaction until the commit." # point: T1-3 T2-3 # run: this 58feda3248
at 385ms say "T1 passes validation and commits." "Nothing that it read has changed since it began." # point: committed # run: this 58feda52d6
at 530ms say "T2 fails validation, because x has changed since its read." "All of its work is thrown away, and the client has to run it again. No update is lost." # point: T2-4 # run: this 58fed58fed

expect refused = 1
expect n1 x 110
