# chapter: Raft
# position: 1040
# summary: A server that loses its disk and rejoins under its old name can make Raft lose a committed write.
# keywords: Raft, disk loss, amnesia, durability, leader completeness
# digest: e87579ae60ee7633 (world 3, raft 2)

scenario "Raft: rejoining with an empty disk"
protocol raft
nodes 3
seed 4
latency 20ms..40ms
client c1 at n1

at 50ms timeout n1
at 300ms partition n1 n2 | n3
at 400ms c1 put x 1
at 700ms wipe n2
at 800ms crash n1
at 850ms restart n2
at 900ms heal
at 950ms timeout n3
end 1500ms

when partition say "A partition cuts n3 off." "n1 and n2 are a majority, so they carry on without it." # run: this f0364c8b2b
when answer say "c1's write is committed: n1 and n2 have it on disk." "Raft's guarantees assume that data on disk stays there." # run: this f0364fdc61
when wipe say "{node}'s disk is replaced with an empty one." "Raft does not tolerate this. A server that has lost its data should rejoin as a new member." # point: {node} # run: this f036416e1f
when restart of n2 say "{node} restarts with no log and no record of its votes." "The other servers cannot tell that it has forgotten what it acknowledged." # point: {node} # run: this f03643735c
when leader of n3 say "{node} wins term {term} with n2's vote, and neither has the write." "The only remaining copy of the committed write is on n1, which is down." # point: {node} # run: this f0364f0364

expect answered 1 at 600ms
expect committed 1 at 600ms
expect n2 log 1 at 690ms
expect leader n3 at 1200ms
expect violated committed entries survive
