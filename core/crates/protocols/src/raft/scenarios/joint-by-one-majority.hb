# chapter: Raft: membership and snapshots
# position: 1180
# summary: A joint configuration needs a majority of each group, not one majority of all the servers together.
# keywords: Raft, joint consensus, membership change, quorum intersection
# digest: 4db41b54a54576fb (world 3, raft 2)

scenario "Joint consensus with only one majority"
protocol raft with bug joint-by-one-majority
nodes 5
seed 1
latency 20ms..40ms
set heartbeat 400ms
set election-timeout 30s..60s
set client-timeout 60s
set members 3
client c1 at n3

at 10ms timeout n3
at 200ms c1 put x 1
at 700ms tell n3 members n3 n4 n5
when joint: partition n1 n2 | n3 n4 n5
at 1500ms c1 put x 2
at 2s timeout n1
end 2500ms

when joint say "n3 starts to replace n1 and n2 with n4 and n5." "A partition cuts n1 and n2 off. The joint configuration needs two of the old three servers and two of the new three." # point: n3 # run: both 988f9ccf23 72cc661705
at 900ms say "n3 has committed the change with three of the five servers." "That is the bug: n3 is the only old member among them, so the old group never agreed." # point: n3 # run: buggy 988f9ccf23
when leader of n1 say "n1 wins term {term} with a majority of the old configuration." "n1 and n2 never heard of the change, and they lack a write that n3 has acknowledged." # point: n1 # run: buggy 988f9988f9
at 900ms say "n3 cannot commit the change without n1 or n2." "A joint configuration needs a majority of the old members and a majority of the new." # point: n3 # run: fixed 72cc661705
when leader of n1 say "n1 leads term {term} with the vote of n2." "n3 has committed nothing since the partition, so n1 has every committed entry." # point: n1 # run: fixed 72cc672cc6

expect n3 members n3 n4 n5 at 1400ms
expect n1 members n1 n2 n3
expect n3 commit 4 at 1900ms
expect leader n1
expect violated acknowledged writes are on disk
expect violated committed entries survive
