# chapter: Transactions and isolation
# position: 2130
# summary: A long reader sees the database as it was when it began, while a transfer commits next to it.
# keywords: snapshot isolation, MVCC, multiversion concurrency control, row version, repeatable read, vacuum, garbage collection
# button: "Run it as read committed" set control read-committed
# button: "Use two-phase locking" set control locking
# digest: e7429fc3f4b589ef (world 3, transactions 1)

scenario "Snapshot isolation: a reader that never waits"
protocol transactions
nodes 1
latency 10ms
disk 1ms
set control snapshot
client c1
client c2

at 10ms c1 begin
at 100ms c1 read x
at 150ms c2 transfer x y 30
at 360ms c1 read y
at 480ms c1 commit
at 540ms c2 audit
end 680ms

at 125ms say "T1 reads 100 from x in its snapshot." "Its snapshot contains exactly the transactions that had committed when it began." # point: T1-2 # run: this 173dfbfcc5
at 290ms say "T2 moves 30 from x to y, and commits without waiting." "A commit adds a new version of each row. The old versions stay, because T1's snapshot still needs them." # point: committed # run: this 173df61044
at 385ms say "T1 reads y and still gets 100." "It skips the version that is newer than its snapshot, so its total is the correct 200." # point: T1-3 # run: this 173dfd22ae
at 510ms say "T1 commits, as if it had run entirely before T2." "Neither transaction had to wait for the other." # run: this 173df7a466
when collect say "A later commit lets the server discard the old versions." "No running snapshot can see them any more. A transaction that stays open for long holds up this cleanup." # run: this 173df173df

expect c1 answer 100 at 400ms
expect c2 answer 200
expect n1 versions 2
