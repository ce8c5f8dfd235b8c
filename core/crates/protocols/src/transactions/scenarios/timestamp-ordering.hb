# chapter: Transactions and isolation
# position: 2175
# summary: The order in which transactions begin is their serial order, and an operation that comes too late for it is rejected.
# keywords: timestamp ordering, basic timestamp ordering, T/O, read timestamp, write timestamp
# button: "Use two-phase locking" set control locking
# button: "Use optimistic validation" set control optimistic
# digest: 4cda8faba5115746 (world 3, transactions 1)

scenario "Timestamp ordering"
protocol transactions
nodes 1
latency 10ms
disk 1ms
set control timestamps
set accounts 1
client c1
client c2

at 10ms c1 begin
at 60ms c2 begin
at 150ms c2 read x
at 260ms c1 write x 110
at 360ms c2 write x 120
at 470ms c2 commit
end 600ms

at 85ms say "T1 begins before T2, so it has the older timestamp." "The database will allow only what could have happened if T1 had run entirely before T2." # run: this 460b32b787
at 175ms say "T2 reads x, and the row remembers its youngest reader." "This is the row's read timestamp. No lock is taken." # point: T2-2 # run: this 460b326a80
at 340ms say "T1 tries to write x, and is aborted for being too late." "In timestamp order, T2 should have seen this write, but T2 has already read the old value." # point: T1-2 # run: this 460b37716e
at 500ms say "T2 writes x and commits." "A transaction only ever waits for an older one, so there are no deadlocks. The price is aborts." # run: this 460b3460b3

expect c1 outcome aborted
expect n1 x 120
