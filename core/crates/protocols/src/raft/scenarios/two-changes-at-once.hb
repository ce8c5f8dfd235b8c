# chapter: Raft: membership and snapshots
# position: 1160
# summary: If a second membership change starts before the first commits, the old and new majorities may not overlap.
# keywords: Raft, membership change, single-server change, quorum intersection, disjoint majorities, split brain
# digest: 9d48a950daf04347 (world 3, raft 2)

scenario "Raft: two membership changes at once"
protocol raft with bug two-changes-at-once
nodes 5
seed 1
latency 20ms..40ms
set heartbeat 400ms
set election-timeout 30s..60s
set client-timeout 60s
set members 3
client c1 at n1

at 10ms timeout n1
at 200ms c1 put x 1
at 700ms cut n1--n2
at 700ms cut n1--n3
at 710ms tell n1 add n4
at 1100ms tell n1 add n5
at 1500ms c1 put x 2
at 2s timeout n2
end 2500ms

at 700ms say "The leader, n1, is cut off from the other two members." "It can still reach n4 and n5, which are not members yet." # run: both 72d6c6d637 013661560c
when change say "n1 adds n4, but cannot commit the change." "A majority of four is three servers, and only n1 and n4 have the new configuration." # point: n1 # run: both 72d6cbbe5a 01366f638f
at 1250ms say "n1 has added n5 too, without waiting for the first change." "That is the bug. n1, n4 and n5 are a majority of five, so they commit entries that n2 and n3 never see." # point: n1 # run: buggy 72d6c7f00e
when leader of n2 say "n2 wins term {term} with a majority of the original three." "The two majorities have no server in common, so n2 lacks entries that n1 has committed." # point: n2 # run: buggy 72d6c72d6c
at 1105ms say "n1 is asked to add n5, but does not start a second change." "The change that adds n4 has to be committed first." # point: n1 # run: fixed 013663f093
when leader of n2 say "n2 leads term {term} with the vote of n3." "n1 has committed nothing since it was cut off, so n2 has every committed entry." # point: n2 # run: fixed 0136601366

expect n1 members n1 n2 n3 n4 n5 at 1300ms
expect n2 members n1 n2 n3 at 1900ms
expect n1 commit 4 at 1900ms
expect leader n2 at 2200ms
expect violated committed entries survive
