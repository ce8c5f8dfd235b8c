# chapter: Raft: membership and snapshots
# position: 1210
# summary: A snapshot must include the cluster's configuration, or a restarted server will use an outdated one.
# keywords: Raft, snapshot, cluster membership, configuration, log compaction, split brain
# digest: 4fb9c629b09b8195 (world 3, raft 2)

scenario "A Raft snapshot without the membership"
protocol raft with bug snapshot-without-members
nodes 3
seed 1
latency 20ms..40ms
set heartbeat 400ms
set election-timeout 30s..60s
set client-timeout 60s
set members 1
client c1 at n2

at 10ms timeout n1
at 200ms tell n1 add n2
at 600ms tell n1 add n3
at 1250ms tell n1 snapshot
at 1300ms crash n1
at 1350ms restart n1
at 1400ms timeout n2
at 1550ms c1 put x 2
at 1500ms cut n1--n2
at 1500ms cut n1--n3
at 1900ms timeout n1
end 2500ms

at 10ms say "n1 starts as a cluster of one, and will add n2 and n3." "Each membership change is an entry in the log." # point: n1 # run: both 760ca2f5e0 978d4d56f2
when snapshot say "n1 takes a snapshot that leaves out the membership." "It discards the log entries that added n2 and n3, so its disk has no record of them." # point: n1 # run: buggy 760ca08653
when restart say "n1 restarts and believes that it is the only member." "n2 and n3 are a majority of the real cluster, and they will carry on without it." # point: n1 # run: buggy 760cac3a64
at 1905ms say "n1 elects itself with a majority of one." "It lacks the write that n2 and n3 have just committed." # point: n1 # run: buggy 760ca760ca
when snapshot say "n1 takes a snapshot that includes the list of members." "The configuration survives even though its log entries are discarded." # point: n1 # run: fixed 978d426c8c
when restart say "n1 restarts and knows that the cluster has three members." "It needs one other server's vote to become the leader." # point: n1 # run: fixed 978d437170
at 1905ms say "n1 is cut off and cannot win an election on its own." "n2 remains the only leader." # point: n1 # run: fixed 978d4978d4

expect n1 members n1 n2 n3 at 1240ms
expect n1 members n1 at 1399ms
expect n2 members n1 n2 n3
expect leader n2 at 1800ms
expect leader n1
expect violated all servers apply the same commands
expect violated committed entries survive
