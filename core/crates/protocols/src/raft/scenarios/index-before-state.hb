# chapter: Raft: membership and snapshots
# position: 1240
# summary: A snapshot's state and its last applied index must be saved atomically, or a restart skips an entry.
# keywords: Raft, snapshot, applied index, consistent index, atomicity, crash recovery
# digest: 14c2a49e3fd271ca (world 3, raft 2)

scenario "A Raft snapshot with the wrong index"
protocol raft with bug index-before-state
nodes 3
seed 1
latency 20ms..40ms
set heartbeat 400ms
set election-timeout 30s..60s
set client-timeout 60s
set snapshot-every 2
client c1 at n1

at 10ms timeout n1
at 200ms c1 put x 1
at 500ms c1 put x 2
at 1s crash n1
at 1100ms restart n1
at 1200ms timeout n2
at 1400ms timeout n1
at 1700ms c1 get x
end 2500ms

at 200ms say "The leader, n1, takes a snapshot after every second entry." "A snapshot holds the state and the index of the last entry that was applied to it." # run: both 2f8de30be1 07702a3279
when snapshot say "{node} saves index {index} as applied before applying that entry." "The saved state still has x = 1. Clients see nothing wrong while n1 keeps running." # point: {node} # run: buggy 2f8de7f9bf
when restart say "n1 restarts from the snapshot and skips index 2." "The snapshot claims that the entry was applied, so the write of x = 2 never takes effect on n1." # point: n1 # run: buggy 2f8de47398
at 1830ms say "n1 leads again, and c1 reads x = 1." "c1 was told earlier that its write of x = 2 succeeded, so this read is not linearizable." # point: n1 # run: buggy 2f8de2f8de
when snapshot say "{node} takes a snapshot that includes the entry at index {index}." "It applies the entry first, and then saves the state and the index together." # point: {node} # run: fixed 07702b9c80
when restart say "n1 restarts from its snapshot, in which x is 2." "No entry is skipped or applied twice." # point: n1 # run: fixed 0770259e21
at 1830ms say "c1 reads x = 2, the value that it wrote." "The snapshot's state and its last index describe the same moment." # run: fixed 0770207702

expect n1 x 2 at 900ms
expect n1 x 1 at 1150ms
expect n1 commit 2 at 1150ms
expect n2 x 2
expect violated all servers apply the same commands
expect violated linearizable
