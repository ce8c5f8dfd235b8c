# chapter: Atomic commit and sagas
# position: 2310
# summary: A coordinator that restarts without a commit record answers every inquiry about that transaction with Abort.
# keywords: presumed abort, two-phase commit, 2PC, crash recovery, in doubt, coordinator log, forced write
# button: "Keep the coordinator down" remove at 250ms restart
# button: "Crash the coordinator" crash n1
# digest: 4f277ac42043313e (world 3, commit 1)

scenario "Presumed abort"
protocol commit
nodes 3
latency 28ms..32ms
disk 10ms
client c1

at 50ms c1 transfer alice bob 100
at 135ms crash n1
at 250ms restart n1
end 900ms

when crash say "n1 crashes while the yes votes are on their way." "It has logged nothing about T1, because starting a transaction needs no log record." # run: this b3d36ebfe6
when restart say "n1 restarts and knows nothing about T1." "The participants are still in doubt, and hold their locks." # point: log-n1 # run: this b3d36b3d36
when presume-abort say "Asked about T1, n1 finds no record and answers Abort." "This is presumed abort. It is safe because a commit is always logged before anyone hears of it." # point: log-n1 # run: this b3d36b3d36
at 585ms say "The client retries, and the transfer runs again as T101." "n1 skips the numbers that it may have used before the crash, so no late message can affect the new transaction." # run: this b3d36b3d36
when answer say "T101 commits, and the money has moved exactly once." "Only commits need a forced write at the coordinator, and only commits are acknowledged." # run: this b3d36b3d36

expect answered 1
expect n2 balance 900
expect n3 balance 1100
