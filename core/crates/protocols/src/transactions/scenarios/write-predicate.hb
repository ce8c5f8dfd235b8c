# chapter: Transactions and isolation
# position: 2120
# summary: Under read committed, a delete that races with an update removes nothing, although some row matches it before and after.
# keywords: delete, tombstone, write predicate, predicate-many-preceders, PMP, read committed, Hermitage, PostgreSQL
# button: "Use snapshot isolation" set control snapshot
# button: "Use two-phase locking" set control locking
# digest: e5b44ef743004bd0 (world 3, transactions 1)

scenario "A delete that misses its row"
protocol transactions
nodes 1
latency 10ms
disk 1ms
set control read-committed
client c1
client c2

at 0s c1 write y 110
at 100ms c1 begin
at 140ms c1 add-all 10
at 200ms c2 begin
at 260ms c2 delete-where 110
at 400ms c1 commit
at 500ms c2 scan
at 580ms c2 commit
end 700ms

at 205ms say "T2 adds 10 to every row, so x will be 110 and y will be 120." "Until it commits, other transactions still see 100 and 110." # point: T2-1 # run: this ba3643781a
when block say "T3 deletes rows with the value 110. It finds y, and waits for T2's lock." "Its search has already passed over x, whose committed value is 100." # run: this ba364e4517
at 430ms say "T2 has committed. T3 tests y again, finds 120, and deletes nothing." "Read committed tests a locked row again, but does not repeat the search." # point: T3-2 # run: this ba3648e9a6
at 525ms say "T3 now sees that x has the value that it has just tried to delete." "In either serial order it would have deleted a row. Snapshot isolation would abort T3 instead." # point: T3-3 # run: this ba364141d7

expect n1 x 110
expect n1 y 120
expect violated no read skew
