# chapter: Transactions and isolation
# position: 2115
# summary: A reader sees one account before a transfer and the other after it.
# keywords: read skew, non-repeatable read, fuzzy read, inconsistent analysis, read committed, G-single
# button: "Use snapshot isolation" set control snapshot
# button: "Use two-phase locking" set control locking
# digest: a72b774a3dd390fc (world 3, transactions 1)

scenario "Read skew under read committed"
protocol transactions
nodes 1
latency 10ms
disk 1ms
set control read-committed
client c1
client c2

at 10ms c1 begin
at 100ms c1 read x
at 150ms c2 transfer x y 30
at 360ms c1 read y
at 480ms c1 commit
end 600ms

at 125ms say "T1 starts to add up the accounts, and reads 100 from x." "The two accounts hold 200 between them." # point: T1-1 # run: this 03b2b6551e
at 290ms say "Meanwhile T2 moves 30 from x to y and commits." "Under read committed, a read takes no lock, so nothing holds the transfer up." # point: committed # run: this 03b2bab482
at 385ms say "T1 reads 130 from y, and arrives at a total of 230." "Each read returned a committed value, but the two values never existed at the same time." # point: T1-2 # run: this 03b2b12147
at 510ms say "T1 commits, having seen only half of the transfer." "This is read skew. T1 comes before T2 on row x and after it on row y, so the dependencies form a cycle." # run: this 03b2b03b2b

expect violated no read skew
expect c1 answer 130 at 400ms
