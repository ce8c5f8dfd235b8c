# chapter: Raft: reads
# position: 1115
# summary: With lease reads, a server that restarts must wait for an election timeout before it votes.
# keywords: Raft, leader lease, crash recovery, stale read, linearizability
# digest: ba61a6aebefb72a6 (world 3, raft 2)

scenario "A Raft lease and a restarted voter"
protocol raft with bug forget-promise
nodes 3
seed 1
latency 20ms..40ms
set reads lease
set election-timeout 400ms..600ms
set client-timeout 5s
client c1 at n1
client c2 at n3
client c3 at n1

at 20ms timeout n1
at 300ms c1 put x old
at 400ms cut n1--n3
at 900ms partition n1 c1 c3 | n2 n3 c2
at 905ms kill n2
at 910ms restart n2
at 920ms timeout n3
at 1050ms c2 put x new
at 1180ms c3 get x
end 1500ms
when ignore of n2 say "n3 asks for votes, but {node} ignores the request." "n1's lease depends on this: a server that has heard from the leader does not vote for the next 400 ms." # point: n3 # run: both 61f72795d6 4ee0be25c0
when partition say "n1 is cut off, and n2 is about to restart." "n2's disk holds its term, vote and log, but not the time when it last heard from the leader." # point: n1 # run: both 61f72f335e 4ee0bb378f
when leader of n3 say "{node} wins term {term} with the vote of the restarted n2." "n1's lease has not expired yet." # point: {node} # run: buggy 61f7212ff9
when read of n1 say "n1 answers under its lease with the stale value x = old." "c2 has already written x = new through n3. After restarting, n2 should have waited before it voted." # point: n1 # run: buggy 61f7261f72
at 990ms say "n2 has just restarted, so it does not vote for n3." "It may have heard from a leader just before it died, so it waits for one election timeout." # point: n2 # run: fixed 4ee0b3ad86
when read of n1 say "n1 answers under its lease, and x = old is still correct." "No other leader has been elected, so c2's write has not happened." # point: n1 # run: fixed 4ee0b4ee0b
expect leader n3 at 1s
expect n1 state leader at 1230ms
expect violated linearizable
