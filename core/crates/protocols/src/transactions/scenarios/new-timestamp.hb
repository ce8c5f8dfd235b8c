# chapter: Transactions and isolation
# position: 2230
# summary: A transaction that gets a new timestamp for each retry keeps losing to transactions that started after it.
# keywords: starvation, wait-die, retry, timestamp, fairness, livelock
# button: "Keep the first timestamp" fix
# button: "Use wound-wait" set deadlock wound-wait
# digest: 9e36d08c30c987e3 (world 3, transactions 1)

scenario "Starvation: a retry loses its place"
protocol transactions with bug new-timestamp
nodes 1
latency 10ms
disk 1ms
set control locking
set deadlock wait-die
set accounts 1
set back-off 170ms
client c1
client c2
client c3

at 10ms c1 begin
at 60ms c1 write x 1
at 90ms c2 write x 2
at 160ms c3 begin
at 200ms c1 commit
at 250ms c3 write x 3
at 420ms c3 commit
end 640ms

at 135ms say "T2 wants the lock that the older T1 holds, so it dies." "Under wait-die, its client will try again after a pause." # point: c2 # run: both 0d5af5ddc4 c9281350e6
at 275ms say "T1 commits, and a newcomer, T3, takes the lock." "T3 began after T2 did." # point: c3 # run: both 0d5af6fc79 c9281c38e9
at 350ms say "The retry, T4, has a new timestamp and dies again." "A retry is always the youngest, so a stream of newcomers could starve it forever." # point: c2 # run: buggy 0d5af6fc79
at 350ms say "The retry, T4, keeps T2's timestamp, so it waits for T3." "A transaction that keeps its timestamp eventually becomes the oldest, and the oldest never dies." # run: fixed c9281c38e9
at 480ms say "T3 has committed, and T4 gets its turn." "Keeping the first timestamp is what makes wait-die and wound-wait free of starvation." # run: fixed c9281c9281

expect violated the older transaction wins
