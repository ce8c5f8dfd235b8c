# chapter: Raft: membership and snapshots
# position: 1190
# summary: Removed servers that come back empty under their old names can elect a second leader.
# keywords: Raft, membership change, disk loss, amnesia, node identity, split brain
# digest: 161a8d26c38b8c4a (world 3, raft 2)

scenario "Raft: reusing a removed server's name"
protocol raft
nodes 5
seed 1
latency 20ms..40ms
set heartbeat 200ms
set election-timeout 30s..60s
set client-timeout 60s
set no-op on
client c1 at n1
client c2 at n2

at 10ms timeout n1
at 200ms c1 put x 1
at 500ms partition n1 | n2 n3 n4 n5
at 550ms timeout n2
at 800ms tell n2 members n1 n2 n3
at 1300ms c2 put x 2
at 1700ms wipe n4 n5
at 1800ms restart n4 n5
at 1900ms partition n1 n4 n5 | n2 n3
at 1950ms crash n1
at 2s restart n1
at 2050ms timeout n1
at 2300ms c1 put x 3
end 3s

when partition say "A partition cuts the leader, n1, off from the other four." "n1 will miss everything that happens next." # run: this 90cc982283
when leader of n2 say "The other four elect n2 for term {term}." "n4 and n5 record their votes on disk." # run: this 90cc900082
when joint say "n2 removes n4 and n5, which leaves n1, n2 and n3." "The change needs a majority of the old five servers and a majority of the remaining three." # point: n2 # run: this 90cc98229e
when wipe say "n4 and n5 are no longer members, so their disks are wiped." "That also erases their votes in term 2 and the record of their own removal." # point: n4 n5 # run: this 90cc94da42
at 1900ms say "n4 and n5 have restarted empty, and can reach only n1." "n1 still believes in five members, so these three servers look like a majority." # point: n4 n5 # run: this 90cc91c43d
at 2160ms say "n4 and n5 have voted in term 2 again, this time for n1." "Term 2 now has two leaders, and their logs will diverge. A wiped server must rejoin under a new identity." # point: n4 n5 # run: this 90cc9fac85

expect n2 members n1 n2 n3 at 1600ms
expect n1 members n1 n2 n3 n4 n5 at 1600ms
expect leader n2 at 1600ms
expect n2 x 2 at 1600ms
expect n1 x 3
expect violated one leader per term
expect violated same index same term same log
expect violated all servers apply the same commands
