# chapter: Transactions and isolation
# position: 2150
# summary: Serializable snapshot isolation fails if it overlooks conflicts with rows that did not exist yet.
# keywords: serializable snapshot isolation, SSI, phantom, predicate read, G2, insert, Jepsen, PostgreSQL, double booking
# digest: 0fed86ae5f89264f (world 3, transactions 1)

scenario "A double booking slips past SSI"
protocol transactions with bug miss-a-conflict
nodes 1
latency 10ms
disk 1ms
set control serializable-snapshot
set accounts 0
client c1
client c2

at 10ms c1 begin
at 40ms c2 begin
at 100ms c1 scan room
at 130ms c2 scan room
at 260ms c1 write room-a ann
at 300ms c2 write room-b ben
at 420ms c1 commit
at 490ms c2 commit
end 620ms

at 155ms say "Ann (T1) and Ben (T2) each find no booking for the room." "Each has scanned all keys that start with “room”. Finding nothing is a read too." # run: both 31facfd6d6 1f2f7d2216
at 325ms say "Each of them inserts a booking." "Each new row falls into the range that the other has scanned, so there are two read-write conflicts." # run: both 31facb5521 1f2f7433a8
at 520ms say "Both commit, and the room is booked twice." "The database counted only conflicts on existing rows. Jepsen found write skew around inserts in PostgreSQL 12.3." # run: buggy 31fac31fac
at 570ms say "T1 commits, and T2 is aborted." "An insert conflicts with every concurrent scan that would have returned the new row." # run: fixed 1f2f71f2f7

expect violated no write skew
