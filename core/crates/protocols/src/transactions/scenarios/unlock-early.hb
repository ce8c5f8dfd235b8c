# chapter: Transactions and isolation
# position: 2162
# summary: A reader that releases each lock right after its read sees half of a transfer.
# keywords: two-phase locking, 2PL, growing phase, shrinking phase, short read lock, read skew, read committed
# figure: schedule
# button: "Keep locks until the end" fix
# digest: a72b774a3dd390fc (world 3, transactions 1)

scenario "Releasing a lock too early"
protocol transactions with bug unlock-early
nodes 1
latency 10ms
disk 1ms
set control locking
client c1
client c2

at 10ms c1 begin
at 100ms c1 read x
at 150ms c2 transfer x y 30
at 360ms c1 read y
at 480ms c1 commit
end 680ms

at 125ms say "T1 reads 100 from x and releases its lock at once." "It will take another lock later, which breaks the rule of two phases: first acquire, then release." # point: T1-1 # run: buggy 2c417ad1ec
at 290ms say "T2 moves 30 from x to y and commits." "No lock was left to stop it." # point: committed # run: buggy 2c417c677a
at 510ms say "T1 has read 130 from y, and commits with a total of 230." "Every access had a lock, yet the result is not serializable. Short read locks give only read committed." # point: T1-2 # run: buggy 2c4172c417
at 215ms say "T1 keeps its shared lock on x, so the transfer waits." "What T1 has read cannot change until it ends." # run: fixed a8d546ac23
at 510ms say "T1 has read 100 from y, and commits with a total of 200." "Only now can T2 get its exclusive lock." # run: fixed a8d54a8d54

expect violated no read skew
