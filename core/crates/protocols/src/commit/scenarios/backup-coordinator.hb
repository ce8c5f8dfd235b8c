# chapter: Atomic commit and sagas
# position: 2330
# summary: In three-phase commit, the participants finish a transaction themselves when the coordinator crashes.
# keywords: three-phase commit, 3PC, termination protocol, backup coordinator, non-blocking commit, coordinator failure
# button: "Use two-phase commit" set variant two-phase
# button: "Crash the backup too" crash n2
# digest: 023530e1ec9e60d3 (world 3, commit 1)

scenario "Three-phase commit without its coordinator"
protocol commit
nodes 3
latency 28ms..32ms
disk 10ms
set variant three-phase
set timeout 150ms
set check-blocking on
set client-timeout 1s
client c1

at 50ms c1 transfer alice bob 100
at 210ms crash n1
at 900ms restart n1
end 1300ms

when crash say "n1 crashes after sending PreCommit." "In two-phase commit, a crash before the decision is sent would block both participants." # run: this c1f8aed152
when inquire of n2 say "The participants time out and ask who is still there." "Three-phase commit assumes that messages arrive in time, so a node that stays silent must have crashed." # run: this c1f8aed152
when take-over say "n2 takes over as the backup coordinator." "It collects the survivors' states. If any has pre-committed it will commit, and otherwise it will abort." # point: n2 # run: this c1f8aed152
when commit of n3 say "n2 and n3 commit while n1 is still down." "The locks are free after two timeouts and a few messages. This is what non-blocking means." # point: log-n2 log-n3 # run: this c1f8aed152
when recover say "n1 restarts and has to ask what was decided." "It cannot presume abort, because the participants may have committed without it." # run: this c1f8ac1f8a

expect n3 balance 1100 at 850ms
expect answered 1
expect no participant stays in doubt
