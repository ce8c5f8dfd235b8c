# chapter: Atomic commit and sagas
# position: 2315
# summary: A participant that gives up after voting yes aborts a transfer that the other participant has committed.
# keywords: heuristic decision, heuristic abort, unilateral abort, timeout, two-phase commit, 2PC, in doubt, atomicity
# button: "Wait for the decision" fix
# button: "Heal the network" heal
# digest: 1549f9810783581d (world 3, commit 1)

scenario "Aborting after a yes vote"
protocol commit with bug abort-on-timeout
nodes 3
latency 28ms..32ms
disk 10ms
client c1

at 50ms c1 transfer alice bob 100
at 155ms partition n1 n2 c1 | n3
at 700ms heal
end 1100ms

when partition say "n3 is cut off just after its yes vote has arrived." "n1 has both votes, so it commits. Its Commit message cannot reach n3." # run: both 2f2fa7d80e 8ea7279c92
when commit of n2 say "n2 commits and takes 100 from alice." "n3 cannot tell this from a run in which n2 voted no and the transaction aborted." # point: alice # run: both 2f2fa7d80e 8ea7279c92
when abort of n3 say "n3 times out and aborts, so bob never gets the money." "After a yes vote, a timeout says nothing about the decision. Any guess can be wrong." # point: log-n3 # run: buggy 2f2fa7d80e
when inquire of n3 say "n3 times out, but keeps its lock and asks for the decision." "It has promised to follow the coordinator, however long that takes." # point: lock-bob # run: fixed 8ea7279c92
when commit of n3 say "The partition has healed, and n3 commits too." "bob's account was locked for a while, but no money was lost." # run: fixed 8ea728ea72

expect violated all nodes decide the same
expect violated the reply matches the decision
expect violated no money is made or lost
