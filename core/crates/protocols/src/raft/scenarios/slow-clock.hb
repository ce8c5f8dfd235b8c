# chapter: Raft: reads
# position: 1120
# summary: If the leader's clock drifts more than the configured bound, even correct lease reads can be stale.
# keywords: Raft, clock drift, clock skew, leader lease, stale read, linearizability
# digest: 0ba1766286ca1151 (world 3, raft 2)

scenario "Raft reads and leases on a slow clock"
protocol raft
nodes 3
seed 9
latency 20ms..40ms
set reads lease
set election-timeout 400ms..450ms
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

when drift say "n1's clock runs at half speed." "The code has no bug, but its leases assume that clock rates differ by at most 1%." # point: n1 # run: this ea031ae9fe
when partition say "A partition cuts the leader, n1, off." "Its lease of about 400 ms will last twice as long on its slow clock. The followers time out at the normal rate." # run: this ea03157ef3
when leader of n2 say "{node} wins term {term} while n1 still trusts its lease." "c2 will write x = new through n2, and then c3 will read from n1." # point: {node} # run: this ea03157ef3
when read of n1 say "n1 answers under its lease with the stale value x = old." "It cannot tell that its clock is wrong. A read index asks a majority instead, so it does not depend on clocks." # point: n1 # run: this ea031ea031

expect leader n2 at 1040ms
expect n1 state leader at 1340ms
expect violated linearizable
