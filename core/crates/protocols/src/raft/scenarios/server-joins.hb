# chapter: Raft: membership and snapshots
# position: 1140
# summary: A new server catches up from a snapshot and the log before it becomes a voting member.
# keywords: Raft, membership change, reconfiguration, single-server change, learner, catch-up, snapshot, InstallSnapshot, log compaction
# digest: c32c6a6b792d3f5b (world 3, raft 2)

scenario "Adding a server to a Raft cluster"
protocol raft
nodes 4
seed 1
latency 20ms..40ms
set heartbeat 150ms
set election-timeout 500ms..900ms
set client-timeout 1s
set no-op on
set members 3
set snapshot-chunk 2
client c1 every 80ms put x or put y or put z

at 1200ms tell leader snapshot
at 1500ms tell leader add n4
at 2600ms crash n3
end 4s

at 0s say "The cluster has three members, and n4 is not one of them." "n4 is running, but it has an empty log and no vote." # run: this b52796f3d7
when leader say "{node} leads term {term} and starts to take writes." "Two of the three members are a majority." # point: {node} # run: this b52796f3d7
when snapshot say "{node} takes a snapshot and discards its log up to index {index}." "This is log compaction. Without it, the log would grow until it filled the disk." # point: {node} # run: this b52793cc4e
when catch-up say "The leader is asked to add n4, and first lets it catch up." "If n4 became a voter now, it would raise the majority to three before it could acknowledge any new entry." # run: this b5279cc6fb
when send-snapshot say "n4 needs discarded entries, so {node} sends its snapshot." "The snapshot travels in chunks, in InstallSnapshot messages." # point: n4 # run: this b5279cc6fb
when install say "n4 installs the snapshot, which covers up to index {index}." "Next, the leader sends it the entries that follow the snapshot." # point: n4 # run: this b5279cc6fb
when change say "n4 has caught up, so the leader makes it a member." "A majority is now three of four. Each server uses a new configuration as soon as it is in its log, even before it commits." # point: n4 # run: this b5279cc6fb
when crash say "The leader crashes, leaving three of the four members." "They can still elect a leader, but only with n4's vote. Four servers tolerate one failure, just as three do." # run: this b5279b5279

expect n4 state outside at 1400ms
expect n4 members n1 n2 n3 n4
expect n1 members n1 n2 n3 n4
expect leader
expect committed 12
expect linearizable
