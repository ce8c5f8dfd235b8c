# chapter: Transactions and isolation
# position: 2145
# summary: A database that reads from snapshots still loses updates unless it aborts the second writer of a row.
# keywords: first updater wins, first committer wins, write conflict, lost update, MySQL, repeatable read, snapshot isolation
# button: "Let the first updater win" fix
# digest: 7b9e7e8afaf5340e (world 3, transactions 1)

scenario "Snapshots without write conflicts"
protocol transactions with bug last-updater-wins
nodes 1
latency 10ms
disk 1ms
set control snapshot
set accounts 1
client c1
client c2

at 10ms c1 begin
at 40ms c2 begin
at 100ms c1 read x
at 130ms c2 read x
at 220ms c1 write x 110
at 270ms c2 write x 120
at 380ms c1 commit
at 500ms c2 commit
end 620ms

at 155ms say "T1 and T2 both read a balance of 100 from their snapshots." "T1 wants to deposit 10, and T2 wants to deposit 20." # run: both c09d4081ec 6fccc79728
at 290ms say "T1 writes 110, and T2 has to wait to write 120." "Readers do not block writers, but two writers of one row still take turns." # point: T2-3 # run: both c09d44f1fb 6fccc7df5b
at 405ms say "T1 commits, and T2 overwrites a version that it never saw." "MySQL's repeatable read behaves like this." # run: buggy c09d4919fe
at 530ms say "T2 commits, and T1's deposit is lost." "Snapshot isolation needs a second rule besides snapshots: the first updater of a row wins." # point: committed # run: buggy c09d4c09d4
at 470ms say "T1 commits, and T2 is aborted with a write conflict." "x now has a version that is newer than T2's snapshot. T2 must start over and read the new balance." # run: fixed 6fccc79d7f

expect violated no lost updates
