# chapter: Raft
# position: 1030
# summary: A server must not discard a corrupt record as if it were a torn write, because it may have been acknowledged.
# keywords: Raft, disk corruption, bit rot, torn write, checksum, crash recovery
# digest: dda359612e77662b (world 3, raft 2)

scenario "Raft: a corrupt log record"
protocol raft with bug rot-is-torn
nodes 3
seed 4
latency 20ms..40ms
client c1 at n1

at 50ms timeout n1
at 300ms partition n1 n2 | n3
at 400ms c1 put x 1
at 700ms disk n2 corrupts last
at 750ms crash n1 n2
at 850ms restart n2
at 900ms heal
at 950ms timeout n3
end 1500ms

when partition say "A partition cuts n3 off." "n1 and n2 are a majority, so they carry on without it." # run: both 91a525e498 63484c8b2b
when answer say "c1's write is committed: n1 and n2 have it on disk." "n3 has not seen it." # run: both 91a52fad56 63484fdc61
when disk say "The last record on {node}'s disk becomes corrupt." "Nobody notices yet. The bad checksum will only show when the record is next read." # run: both 91a52defb3 634845aa58
when restart of n2 say "{node} restarts, finds the bad checksum and drops the record." "That is the bug: n2 assumes a write that a crash left unfinished, but it had acknowledged this record." # point: {node} # run: buggy 91a5218f8c
when leader of n3 say "{node} wins term {term} with n2's vote, and neither has the write." "The only remaining copy of the committed write is on n1, which is down." # point: {node} # run: buggy 91a5291a52
when exit of n2 say "n2 finds the bad checksum and refuses to start." "The damaged record may have been acknowledged, so n2 must not vote as if it never had it." # point: n2 # run: fixed 63484f61c5
at 1200ms say "n3 cannot win an election on its own." "The cluster is unavailable, but the write is still on n1's disk." # point: n3 # run: fixed 6348463484

expect answered 1 at 600ms
expect n2 log 1 at 690ms
expect leader n3 at 1200ms
expect violated committed entries survive
