# chapter: Atomic commit and sagas
# position: 2340
# summary: The coordinator keeps its log in Raft, so a new leader finishes the transaction when the old one crashes.
# keywords: replicated coordinator, two-phase commit over consensus, non-blocking commit, Raft, Paxos Commit, Spanner, failover
# button: "Crash a second replica" crash n2
# button: "Restart n1" restart n1
# digest: acf394342c9be161 (world 3, commit 1)

scenario "A coordinator replicated by Raft"
protocol commit
nodes 5
latency 28ms..32ms
disk 10ms
set variant replicated
set timeout 600ms
set election-timeout 200ms..350ms
client c1

at 0s timeout n1
at 250ms c1 transfer alice bob 100
end 2s

when announce of n1: crash n1
when leader of n1 say "n1 wins a Raft election and becomes the coordinator." "n1, n2 and n3 are replicas of one coordinator. The accounts are on n4 and n5." # run: this 99bf9d416e
when decide-commit say "Both votes are yes, so n1 puts the commit in Raft's log." "The commit point is now the moment when a majority of the replicas has that entry on disk." # point: log-n1 # run: this 99bf999bf9
when crash say "n1 crashes before it can tell the participants." "They are in doubt, as in plain two-phase commit. But this time n2 and n3 have the decision too." # point: log-n2 log-n3 # run: this 99bf999bf9
when recover say "{node} is elected and finds the commit in its log." "A new leader recovers exactly as a restarted coordinator would, without waiting for n1." # point: log-{node} # run: this 99bf999bf9
when commit of n5 say "The participants commit while n1 is still down." "They waited for one election. No timeout has to be right for this to be safe, so a partition cannot split the decision." # point: log-n4 log-n5 # run: this 99bf999bf9

expect answered 1
expect n4 balance 900
expect n5 balance 1100
