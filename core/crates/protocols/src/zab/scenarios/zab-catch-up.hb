# chapter: Zab and ZooKeeper
# position: 3220
# summary: A restarted follower receives the transactions that it missed, or a snapshot if the leader has discarded them.
# keywords: Zab, DIFF, SNAP, snapshot, state transfer, catch-up, log compaction, crash recovery
# button: "Keep the whole log" set snapshot-every 100
# digest: dd6770baf077c712 (world 3, zab 2)

scenario "Zab: catching up by DIFF and by SNAP"
protocol zab
nodes 3
seed 1
latency 20ms
set snapshot-every 4
client c1 at n3

at 250ms c1 put x 1
at 380ms crash n1
at 400ms c1 put x 2
at 550ms restart n1
at 850ms crash n1
at 900ms c1 put x 3
at 1s c1 put x 4
at 1100ms c1 put x 5
at 1300ms restart n1
end 1700ms

at 380ms say "n1 crashes, and will miss the next write." "The other two servers are still a majority." # run: this bde56e9a2b
at 650ms say "n1 is back, and the leader sends it a DIFF." "Its last zxid, 1:1, is in the leader's log, so it only needs what follows. Joining takes no new epoch." # point: n1-log # run: this bde564df82
at 850ms say "n1 crashes again, and this time it misses three writes." "Meanwhile, the others go on committing." # run: this bde562702d
when snapshot of n3 say "{node} takes a snapshot and discards its log up to 1:4." "This bounds the log, but the transactions that n1 needs next are gone." # point: {node}-4 # run: this bde568ef3b
when snap say "{to} is too far behind for a DIFF, so it gets a SNAP." "It replaces its data with the leader's snapshot, and then appends the rest of the log." # point: {to}-log # run: this bde56bde56

expect n1 x 2 at 840ms
expect n1 snapshot 4
expect n1 x 5
expect all servers deliver the same history
