# chapter: Raft: reads
# position: 1110
# summary: A leader must give up its lease when it transfers leadership, because its successor does not wait for a timeout.
# keywords: Raft, leader lease, leadership transfer, TimeoutNow, stale read
# digest: 962971527f71b7d7 (world 3, raft 2)

scenario "A Raft lease after a leadership transfer"
protocol raft with bug lease-after-transfer
nodes 3
seed 1
latency 20ms..40ms
set reads lease
set election-timeout 400ms..600ms
set client-timeout 5s
client c1 at n1
client c2 at n2
client c3 at n1

at 20ms timeout n1
at 300ms c1 put x old
at 500ms tell n1 transfer n2
when timeout-now of n1: cut n2->n1
when timeout-now of n1: cut n3->n1
at 600ms c2 put x new
at 740ms c3 get x
end 1s
when transfer say "n1 transfers leadership by telling n2 to start an election." "In a transfer, followers vote at once, even though they have just heard from the leader." # point: n1 # run: both 11c49db669 16ee9758e6
when leader of n2 say "{node} wins term {term} long before n1's lease expires." "Messages from n2 and n3 no longer reach n1. Meanwhile, c2 writes x = new through n2." # point: {node} # run: buggy 11c493df80
when read of n1 say "n1 answers under its lease with the stale value x = old." "The lease depended on the followers not voting, and n1 itself released them from that." # point: n1 # run: buggy 11c4911c49
when leader of n2 say "n2 wins term {term}, and n1 has already given up its lease." "n1 no longer hears from n2 or n3, and c2 writes through n2." # point: n2 # run: fixed 16ee99d880
at 800ms say "n1 has no lease, so it does not answer c3's read." "c3 has to wait, but it never sees the old value." # point: n1 # run: fixed 16ee916ee9
expect leader n2 at 610ms
expect n1 state leader at 790ms
expect violated linearizable
