# chapter: Raft: reads
# position: 1090
# summary: A leader's lease must be shorter than the election timeout by enough to allow for clock drift.
# keywords: Raft, leader lease, clock drift, clock drift bound, stale read, linearizability
# digest: 0ba1766286ca1151 (world 3, raft 2)

scenario "A Raft lease with no margin for drift"
protocol raft with bug lease-without-bound
nodes 3
seed 9
latency 20ms..40ms
set reads lease
set election-timeout 400ms..450ms
set clock-drift-bound 1000000
set client-timeout 5s
client c1 at n1
client c2 at n2
client c3 at n1

at 10ms drift n1 -500000ppm
at 20ms timeout n1
at 300ms c1 put x old
at 600ms partition n1 c1 c3 | n2 n3 c2
at 1120ms c2 put x new
at 1280ms c3 get x
end 1500ms
when drift say "n1's clock runs at half speed." "That is within the configured clock drift bound, so the servers should be able to cope." # point: n1 # run: both b6800f5059 1067103308
when commit of n1 say "A majority replies to n1's heartbeats, so it holds a lease." "With this bug, n1 relies on the full 400 ms election timeout. On its slow clock, that lasts 800 ms." # run: buggy b6800c0fe5
when partition say "A partition cuts the leader off." "The followers measure their election timeouts on clocks that run at normal speed." # run: both b6800edd2b 10671c11f2
when leader of n2 say "{node} wins term {term} while n1 still trusts its lease." "c2 will write x = new through n2, and then c3 will read from n1." # point: {node} # run: buggy b6800edd2b
when read of n1 say "n1 answers under its lease with the stale value x = old." "It should have shortened the lease by the clock drift bound." # point: n1 # run: buggy b6800b6800
when commit of n1 say "A majority replies to n1's heartbeats, so it holds a lease." "It relies on only 200 ms of the 400 ms, because its clock may run at half speed." # run: fixed 10671b81c2
when leader of n2 say "n2 wins term {term}, but n1's lease has already ended." "The margin keeps the old leader's lease from overlapping with the new leader's term." # point: n2 # run: fixed 10671c11f2
at 1340ms say "n1 does not answer c3's read without a lease." "c3 has to wait, but it never sees the old value." # point: n1 # run: fixed 1067110671
expect leader n2 at 1040ms
expect n1 state leader at 1340ms
expect violated linearizable
