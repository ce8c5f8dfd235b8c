# chapter: Raft: membership and snapshots
# position: 1230
# summary: A follower must ignore a snapshot that is older than the state it already has.
# keywords: Raft, snapshot, InstallSnapshot, message reordering, commit index
# digest: 4cc0ff1376375b8a (world 3, raft 2)

scenario "A delayed Raft snapshot"
protocol raft with bug snapshot-goes-back
nodes 3
seed 1
latency 20ms..40ms
set heartbeat 200ms
set election-timeout 30s..60s
set client-timeout 60s
client c1 at n1

delay n1->n3 snapshot #1 by 1200ms
at 10ms timeout n1
at 200ms cut n1--n3
at 210ms c1 put x 1
at 450ms tell n1 snapshot
at 500ms heal
at 1300ms c1 put x 2
end 2500ms

when commit of n1 say "n1 and n2 commit a write while n3 is cut off." "n1 will take a snapshot and discard that entry from its log." # point: n1 n2 # run: both d4d5c53dfb 0c8aa4a7f1
when send-snapshot say "n3 needs the discarded entry, so n1 sends its snapshot." "The message is delayed, so n1 will send the snapshot again." # point: n3 # run: both d4d5c44462 0c8aacafa7
when install say "n3 installs the second copy of the snapshot." "It will soon commit another write, while the first copy is still in the network." # point: n3 # run: both d4d5c44462 0c8aacafa7
at 1800ms say "The first copy of the snapshot is about to arrive." "It is older than n3's state. With this bug, n3 installs it anyway, and its commit index goes backwards." # run: buggy d4d5cd4d5c
at 1900ms say "The old snapshot has arrived, and n3 ignores it." "n3 has already committed more than the snapshot contains." # run: fixed 0c8aa0c8aa

expect n3 x 2 at 1700ms
expect n3 commit 2 at 1700ms
expect violated running servers never lower a term or index
