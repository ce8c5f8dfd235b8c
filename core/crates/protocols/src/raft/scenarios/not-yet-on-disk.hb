# chapter: Raft
# position: 1010
# summary: A write that is acknowledged before it is on disk can be lost in a power failure.
# keywords: Raft, fsync, durability, acknowledgement, stable storage, power failure
# digest: 7e1423800587fb10 (world 3, raft 2)

scenario "Raft: acknowledging before fsync"
protocol raft with bug ack-before-sync
nodes 3
seed 1
latency 20ms..40ms
disk 150ms..200ms
client c1 at n1

drop n1->n3 append #1
at 20ms timeout n1
at 250ms c1 put x 1
at 405ms crash n1 n2
at 430ms restart n1 n2
at 800ms c1 get x
end 1500ms

when leader of n1 say "{node} leads term {term}, and a disk sync takes up to 200 ms." "With this bug, servers acknowledge entries without waiting for the sync to finish." # point: {node} # run: buggy a3548e4d45
when append of n1 say "{node} appends a write and sends it to both followers." "The message to n2 arrives, but the message to n3 is lost." # point: {node} # run: buggy a35481a428
when answer say "c1 is told that its write succeeded." "n1 and n2 have the entry, but only in memory. A dashed cell is not on disk yet." # run: buggy a35481a428
when crash of n1 say "n1 and n2 lose power." ask "Neither had finished its sync. How many servers have the write now?" "Two" "One" "None" # point: n1 n2 # run: buggy a35487d1fe
when leader of n3 say "{node} leads term {term}, and the write is gone." "No server has it any more, although c1 was told that it succeeded." bears out "None" # point: {node} # run: buggy a354876818
at 20ms say "The disks are slow, and now every server waits for its own." "A sync takes 150 ms to 200 ms, and even a vote must be on disk before it is sent." # run: fixed d510b2c5eb
when crash of n1 say "n1 and n2 lose power before any leader is elected." "c1 was never told that its write succeeded, so no acknowledged write is lost." # point: n1 n2 # run: fixed d510b166eb
at 1400ms say "The cluster still has no leader." "With disks this slow, elections time out. Raft makes no progress, but it stays safe." # run: fixed d510bd510b

expect answered 1 at 400ms
expect n1 log 1 at 404ms
expect n2 log 1 at 404ms
expect violated acknowledged writes are on disk
expect violated committed entries survive
expect violated all servers apply the same commands
expect violated linearizable
