# chapter: Transactions and isolation
# position: 2165
# summary: Locking the rows that a scan finds does not stop another transaction from inserting a new one.
# keywords: phantom, phantom read, range lock, predicate lock, gap lock, next-key lock, PMP, repeatable read
# figure: schedule
# button: "Lock the whole range" fix
# button: "Use snapshot isolation" set control snapshot
# digest: aea332e400f663a4 (world 3, transactions 1)

scenario "Phantoms and range locks"
protocol transactions with bug no-range-locks
nodes 1
latency 10ms
disk 1ms
set control locking
set accounts 0
set doctors 1
client c1
client c2

at 10ms c1 begin
at 100ms c1 scan
at 170ms c2 write bob on
at 320ms c1 scan
at 500ms c1 commit
end 640ms

at 125ms say "T1 lists the doctors, and locks the one row that it finds." "A row that does not exist yet cannot be locked." # point: T1-1 # run: buggy bfd8499670
at 245ms say "T2 inserts a row for Bob and commits." "It does not touch Alice's row, so it meets no lock." # point: committed # run: buggy bfd84269b7
at 345ms say "T1 repeats its scan and finds a second doctor." "The new row is a phantom: it changes the result of a search, although no locked row has changed." # point: T1-2 # run: buggy bfd84a13ba
at 530ms say "T1 commits, having seen the table before and after T2." "To be serializable, a scan must lock its whole range, including the keys that are not there." # run: buggy bfd84bfd84
at 220ms say "T1 has locked the whole range, so the insert has to wait." "A range lock covers every key that the scan could return, whether or not the row exists." # run: fixed 3b77e19af5
at 530ms say "T1 has seen the same rows twice, and commits." "The insert goes ahead now, so T2 simply comes after T1." # run: fixed 3b77e3b77e

expect violated no read skew
