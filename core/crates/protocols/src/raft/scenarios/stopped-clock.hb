# chapter: Raft: reads
# position: 1130
# summary: A suspended machine's clock stops, so its leader wakes up trusting a lease that has expired.
# keywords: Raft, leader lease, suspended machine, virtual machine migration, monotonic clock, stale read
# digest: 3a7b30adc8e837c2 (world 3, raft 2)

scenario "A Raft lease on a suspended machine"
protocol raft
nodes 3
seed 8
latency 20ms..40ms
set reads lease
set election-timeout 400ms..450ms
set client-timeout 5s
client c1 at n1
client c2 at n2
client c3 at n1

at 20ms timeout n1
at 300ms c1 put x old
at 560ms partition n1 c1 c3 | n2 n3 c2
at 565ms suspend n1 for 800ms
at 1150ms c2 put x new
at 1370ms c3 get x
end 1600ms

when leader of n1 say "{node} leads term {term} and answers reads under a lease." "After each heartbeat, the followers will not vote for 400 ms, measured on their own clocks." # point: {node} # run: this 989002e3b0
when suspend say "n1 is cut off, and its machine is suspended for 800 ms." "Its clock stops too, as can happen when a virtual machine moves to another host." # point: n1 # run: this 98900798dc
when leader of n2 say "{node} wins term {term}, and c2 will write x = new there." "On n1's clock, no time has passed." # point: {node} # run: this 98900798dc
when resume say "n1 resumes, and by its clock the lease is still valid." "An ordinary process pause would be harmless, because the clock would keep running and show that the lease had expired." # point: n1 # run: this 98900c7e35
when read of n1 say "n1 answers under its lease with the stale value x = old." "Lease reads are only linearizable if the leader's clock never stops." # point: n1 # run: this 9890098900

expect n1 state leader at 1500ms
expect violated linearizable
