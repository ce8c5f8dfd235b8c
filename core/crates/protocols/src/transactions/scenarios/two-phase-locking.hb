# chapter: Transactions and isolation
# position: 2160
# summary: A long reader keeps its shared locks until it commits, so a transfer has to wait for it.
# keywords: two-phase locking, 2PL, strict two-phase locking, shared lock, exclusive lock, pessimistic concurrency control
# button: "Release read locks early" bug unlock-early
# button: "Use snapshot isolation" set control snapshot
# digest: e3684abdee5a38f0 (world 3, transactions 1)

scenario "Two-phase locking: a reader holds up a writer"
protocol transactions
nodes 1
latency 10ms
disk 1ms
set control locking
client c1
client c2

at 10ms c1 begin
at 100ms c1 read x
at 150ms c2 transfer x y 30
at 300ms c1 read y
at 410ms c1 commit
end 620ms

at 125ms say "T1 reads x and takes a shared lock on it." "Any number of transactions can share the lock, but none can write x while another holds it." # point: row-x # run: this cfeff6ae4c
at 215ms say "T2 wants to move 30 from x to y, and has to wait." "To change x it needs an exclusive lock, which it cannot have while T1 holds a shared one." # point: c2 # run: this cfeff6ac23
at 325ms say "T1 reads 100 from y, and gets the correct total of 200." "It still holds its lock on x. Under strict two-phase locking, no lock is released before the end." # point: row-y # run: this cfeff5861f
at 435ms say "T1 commits and releases its locks, so T2 can continue." "The locks have forced a serial order: first T1, then T2." # run: this cfeffcfeff
when answer of c2 say "The transfer commits, later than it would have alone." "That is the cost of locking. One slow reader delays every writer of the rows that it has read." # run: this cfeffcfeff

expect c1 answer 100 at 350ms
expect n1 x 70
expect n1 y 130
