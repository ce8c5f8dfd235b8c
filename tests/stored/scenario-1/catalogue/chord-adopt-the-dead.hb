# chapter: Chord
# position: 3925
# summary: As first published, Chord can replace a live successor with a dead one and so lose the ring.
# keywords: Chord, DHT, Zave, Alloy, formal methods, correctness, stabilisation, counterexample
# digest: 72fdd41cb5b4fe5f (world 3, chord 1)

scenario "Adopting a dead successor"
protocol chord with bug adopt-the-dead
nodes 11
latency 30ms
set spares 1
set successors 2
set stabilize 2s
set fix-fingers 60s

at 0s tell n11 join
at 260ms crash n11
at 300ms timeout n4
at 400ms crash n6
at 401ms timeout n1
end 1s

when new-predecessor of n5 say "Node 26 joins, and node 32 makes it its predecessor." "Node 26 then crashes, before anybody else has heard of it." # run: both 6fe1040069 bf3828b6d4
when new-successor of n4 say "Node 21 hears of node 26, and puts it in the place of node 32." "It has not checked that node 26 is alive. Its list is now 26, 38." # run: buggy 6fe10d61db
at 450ms say "Node 38 crashes too, and node 21 has no live successor." "Node 32 is alive, but node 21 has thrown that pointer away." # run: buggy 6fe106fe10
when dead-candidate of n4 say "Node 26 does not answer, so node 21 keeps node 32." "In Zave's version, a node adopts a successor only after it has fetched that node's list." # run: fixed bf382bf382

expect violated there is a ring
