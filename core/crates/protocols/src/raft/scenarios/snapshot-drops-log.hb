# chapter: Raft: membership and snapshots
# position: 1220
# summary: A follower that installs a snapshot matching its log must keep the entries that follow it.
# keywords: Raft, snapshot, InstallSnapshot, log compaction, durability
# digest: 814664dede25d563 (world 3, raft 2)

scenario "A Raft snapshot that discards newer entries"
protocol raft with bug snapshot-drops-log
nodes 3
seed 1
latency 20ms..40ms
set heartbeat 200ms
set election-timeout 30s..60s
set client-timeout 60s
client c1 at n1
client c2 at n1

hold n1->n3 append #1
hold n1->n3 append #2
hold n1->n3 append #3
hold n1->n3 snapshot #1
drop n1->n2 append #3
at 10ms timeout n1
at 200ms c1 put x 1
at 350ms c1 put x 2
at 390ms c2 put x 3
at 600ms cut n1--n2
at 620ms tell n1 snapshot
at 1100ms deliver n1->n3 append #1
at 1105ms deliver n1->n3 append #2
at 1110ms deliver n1->n3 append #3
at 1113ms deliver n1->n3 snapshot #1
at 1120ms cut n1->n3
at 1290ms crash n1
at 1300ms heal
at 1310ms timeout n2
at 1500ms timeout n3
end 2s

at 200ms say "n1 is the leader, and its messages to n3 will be delayed." "n1 and n2 will commit two entries. A third entry will reach neither follower for now." # point: n1 # run: both c3762fb268 4b11134ec6
when send-snapshot say "n1 has compacted the first two entries into a snapshot." "It sends the snapshot to n3, and that message is delayed too." # point: n1 # run: both c3762a7307 4b11195445
when install say "n3 receives three entries, then a snapshot of the first two." "With this bug, n3 discards its whole log, including the third entry, which it has just acknowledged." # point: n3 # run: buggy c37621b4ec
at 1150ms say "n1 gets n3's acknowledgement and commits the third entry." "It counts two copies out of three, and tells c2 that its write succeeded." # point: n1 # run: both c3762db827 4b11156555
when crash say "n1 crashes with the only copy of the third entry." "Whichever server is elected next, it will lack a committed write." # point: n1 # run: buggy c376235adb
when install say "n3 receives three entries, then a snapshot of the first two." "The snapshot matches its log, so n3 keeps the third entry." # point: n3 # run: fixed 4b111b12bc
when crash say "n1 crashes, but n3 still has the third entry." "The committed write survives on n3's disk." # point: n1 # run: fixed 4b1115e75c
when leader of n3 say "n3 leads term {term} with every committed entry." "n2 could not win, because its log is behind n3's." # point: n3 # run: fixed 4b1114b111

expect n3 log 1 1 1 at 1112ms
expect n1 commit 3 at 1280ms
expect leader n2 at 1450ms
expect violated acknowledged writes are on disk
expect violated committed entries survive
