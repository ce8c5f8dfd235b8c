# chapter: Raft: membership and snapshots
# position: 1170
# summary: A new leader must commit an entry from its own term before it changes the membership.
# keywords: Raft, membership change, reconfiguration, single-server change, no-op entry, leader completeness
# digest: cf5406e3104b1254 (world 3, raft 2)

scenario "Raft: a membership change too early in a term"
protocol raft with bug change-before-commit
nodes 5
seed 1
latency 20ms..40ms
set heartbeat 400ms
set election-timeout 30s..60s
set client-timeout 60s
set members 4
client c1 at n1
client c2 at n2

at 10ms timeout n1
at 200ms c1 put x 1
at 900ms tell n1 add n5
when change of n1: cut n1--n2
when change of n1: cut n1--n3
when change of n1: cut n1--n4
at 1400ms timeout n2
when leader of n2: cut n2--n4
at 1700ms tell n2 remove n1
at 2100ms c2 put x 2
at 2600ms crash n2
at 2700ms heal
at 3300ms timeout n1
end 4s

when change of n1 say "n1 adds n5 to a cluster of four, and is then cut off." "Only n1 and n5 have the new configuration, and it is not committed." # point: n1 # run: both a217e51f55 041fe5fc9f
when leader of n2 say "n2 wins term {term} with the votes of n3 and n4." "It knows nothing of n1's change, and it has not committed any entry in its own term." # point: n2 # run: both a217eb1d0e 041feab623
when change of n2 say "n2 removes n1, which leaves n2, n3 and n4." "n2 and n3 are a majority of those three, so they can commit the change without n4." # point: n2 # run: buggy a217e3d630
when crash say "n2 crashes, and the network is about to heal." "n1 still believes in five members, and neither n4 nor n5 has a newer log than n1's." # point: n2 # run: buggy a217e39e7e
at 3370ms say "n1 wins term 3 with the votes of n4 and n5." "This majority does not overlap with n2 and n3, so n1 will overwrite the entries that they committed." # point: n1 # run: buggy a217ea217e
at 1705ms say "n2 is asked to remove n1, but does not start the change." "A leader must first commit an entry from its own term, and n2 cannot reach a majority." # point: n2 # run: fixed 041feb2c77
when crash say "n2 crashes, and the network is about to heal." "Its change never started, so nothing competes with n1's." # point: n2 # run: fixed 041fea2c72
at 3370ms say "n1 leads term 3, and no committed entry is lost." "Nothing was committed while n1 was cut off." # point: n1 # run: fixed 041fe041fe

expect n1 members n1 n2 n3 n4 n5 at 1300ms
expect n5 members n1 n2 n3 n4 n5 at 1300ms
expect n2 members n2 n3 n4 at 2500ms
expect n3 members n2 n3 n4 at 2500ms
expect n4 members n1 n2 n3 n4 at 2500ms
expect n2 commit 3 at 2590ms
expect leader n1
expect violated committed entries survive
expect violated all servers apply the same commands
