# chapter: Transactions and isolation
# position: 2220
# summary: An older transaction may wait for a younger one, but a younger one aborts instead of waiting.
# keywords: wait-die, deadlock prevention, timestamp, transaction priority, non-preemptive
# button: "Use wound-wait" set deadlock wound-wait
# button: "Detect deadlocks instead" set deadlock central
# digest: 789dbf3be88d18cc (world 3, transactions 1)

scenario "Wait-die: the younger transaction gives way"
protocol transactions
nodes 2
latency 10ms
disk 1ms
set control locking
set deadlock wait-die
client c1
client c2

at 10ms c1 begin
at 30ms c2 begin
at 110ms c1 write x 1
at 110ms c2 write y 2
at 220ms c1 write y 1
at 340ms c2 write x 2
at 470ms c1 commit
end 600ms

at 135ms say "T1 locks x, and the younger T2 locks y." "Each will soon want the other's row, which would normally end in a deadlock." # run: this 768db71c22
at 245ms say "T1 asks for y, and waits." "Under wait-die, a transaction may wait only for a younger one." # point: c1 # run: this 768db5b3f2
at 365ms say "T2 asks for x, and aborts instead of waiting." "Waits only ever run from older to younger, so they cannot form a cycle. No graph is needed." # point: c2 # run: this 768dbf9856
at 520ms say "T1 gets T2's lock and commits." "The price is that a young transaction also dies in many conflicts that would not have become deadlocks." # run: this 768db768db

expect c1 outcome committed
expect c2 outcome aborted
