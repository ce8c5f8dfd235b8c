# chapter: Transactions and isolation
# position: 2215
# summary: A detector combines an outdated report with a new one, and aborts a transaction for a cycle that never existed.
# keywords: phantom deadlock, false deadlock, false cycle, stale wait-for graph, centralized deadlock detection
# button: "Confirm the cycle first" fix
# button: "Deliver the report on time" remove delay n2->n1
# digest: 75725168776039ca (world 3, transactions 1)

scenario "A phantom deadlock across shards"
protocol transactions with bug stale-edges
nodes 3
latency 10ms
disk 1ms
set control locking
set deadlock central
set accounts 3
set deadlock-timeout 100ms
client c1
client c2

delay n2->n1 report #2 by 300ms
delay n1->n3 decision #1 by 250ms
at 10ms c1 begin
at 20ms c2 begin
at 90ms c1 write z 1
at 90ms c2 write y 2
at 170ms c1 write y 1
at 310ms c1 abort
at 350ms c2 write z 2
at 620ms c2 commit
end 700ms

at 295ms say "T1 waits for T2 on n2, and n2 reports that to n1." "n1 runs the deadlock detector, and keeps the latest report from each shard." # run: both ada5f87737 91641bd1d9
at 345ms say "c1 gives up and aborts T1, which ends the wait." "Two messages are slow: n2's new report, and the order for n3 to release T1's lock on z." # run: both ada5f8ad30 9164139b89
at 375ms say "T2 asks for z, and waits for T1's leftover lock." "This is no deadlock. T1 is not waiting for anything, and its lock is about to be released." # run: both ada5fe520b 916414eff0
when suspect say "n1 joins the old report with a new one and sees a cycle." "Both waits were real, but never at the same time." # point: n1 # run: both ada5fe520b 916414eff0
at 500ms say "T2 is aborted for a deadlock that never existed." "This is a phantom deadlock. It does not corrupt any data, but it throws away good work." # point: c2 # run: buggy ada5fe520b
when dismiss say "n1 asks n2 to confirm its wait, and n2 cannot." "The suspicion is dropped, and no one is aborted." # run: fixed 916414eff0
at 680ms say "T2 has got its lock and committed." "Waits that are still there when they are checked again must all have existed at the same moment." # run: fixed 9164191641

expect violated only real deadlocks are broken
