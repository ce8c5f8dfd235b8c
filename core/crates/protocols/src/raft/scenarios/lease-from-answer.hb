# chapter: Raft: reads
# position: 1100
# summary: A lease must be measured from when the heartbeat was sent, not from when its reply arrived.
# keywords: Raft, leader lease, message delay, stale read, linearizability
# digest: 8bd685d40f60010c (world 3, raft 2)

scenario "A Raft lease that starts too late"
protocol raft with bug lease-from-answer
nodes 3
seed 7
latency 20ms..40ms
set reads lease
set election-timeout 400ms..500ms
set client-timeout 5s
client c1 at n1
client c2 at n3
client c3 at n1

at 20ms timeout n1
at 250ms c1 put x old
at 450ms latency n2->n1 300ms
at 500ms cut n3->n1
at 600ms cut n1->n2
at 601ms cut n1->n3
at 1050ms c2 put x new
at 1185ms c3 get x
end 1400ms
when cut say "n1 now hears only from n2, whose replies take 300 ms." "Each reply renews n1's lease, and n1's heartbeats are about to stop getting through." # point: n1 # run: both 41d6ce63c3 6b37b3ce34
when leader of n3 say "{node} wins term {term} with n2's vote." "n2 has had no heartbeat for 400 ms, so it is free to vote. But its last reply reached n1 much more recently." # point: {node} # run: both 41d6c228fb 6b37b85495
when read of n1 say "n1 measures its lease from that reply, and returns x = old." "The read is stale. n2's timeout began when the heartbeat arrived, so the lease must start when the heartbeat was sent." # point: n1 # run: buggy 41d6c41d6c
at 1240ms say "n1's lease is over, so it does not answer c3's read." "n1 measures the lease from when it sent the heartbeat, not from when the reply arrived." # point: n1 # run: fixed 6b37b6b37b
expect leader n3 at 1040ms
expect n1 state leader at 1240ms
expect violated linearizable
