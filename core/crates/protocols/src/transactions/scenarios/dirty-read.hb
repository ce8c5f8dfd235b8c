# chapter: Transactions and isolation
# position: 2105
# summary: Under read uncommitted, a transaction reads a value that is then rolled back.
# keywords: dirty read, read uncommitted, aborted read, G1a, rollback, isolation level
# button: "Run it as read committed" set control read-committed
# digest: 87e835d43061ca07 (world 3, transactions 1)

scenario "Dirty read"
protocol transactions
nodes 1
latency 10ms
disk 1ms
set control read-uncommitted
client c1
client c2

at 10ms c1 begin
at 100ms c1 write x 900
at 120ms c2 begin
at 210ms c2 read x
at 330ms c2 commit
at 420ms c1 abort
end 560ms

at 125ms say "T1 writes 900 to x, but has not committed." "Until it commits, the write is only tentative." # point: T1-1 # run: this 1e2ace63a2
at 235ms say "T2 reads x and gets the uncommitted 900." "Read uncommitted returns the newest write, whether or not its transaction has committed." # point: T2-1 # run: this 1e2acb0a0c
at 355ms say "T2 commits, having acted on a balance of 900." "A committed transaction cannot be taken back." # run: this 1e2acf42e5
at 450ms say "T1 aborts, so x never really held 900." "T2 made a dirty read. Read committed and every stronger level prevent it." # point: T1-2 # run: this 1e2ac1e2ac

expect violated no dirty reads
expect n1 x 100
