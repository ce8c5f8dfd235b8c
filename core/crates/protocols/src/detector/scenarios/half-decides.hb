# chapter: Failure detection
# position: 200
# summary: If half of the members may declare a node dead, each side of a partition can expel the other.
# keywords: split brain, network partition, majority quorum, failure detector, group membership, off-by-one
# button: "Require a true majority" fix
# digest: bcffb7cee39e31ed (world 3, detector 2)

scenario "Half is not a majority"
protocol detector with bug half-decides
nodes 4
seed 1
latency 30ms
disk 1ms
timing asynchronous
set verdict majority
set heartbeat 75ms
set timeout 250ms

at 500ms partition n1 n2 | n3 n4
end 1500ms

when partition say "A network partition splits the group into two halves." "All four members keep running, but no heartbeat crosses the partition." # run: both 0457004570 5ac565ac56
at 740ms say "Each member has timed out waiting for the other half." "Members report who is silent, and declare a member dead once enough reports agree." # run: both 0457004570 5ac565ac56
at 785ms say "n1 and n2 declare n3 and n4 dead, with two votes of four." "The bug accepts exactly half of the votes, where it should require more than half." # point: n1-about-n3 n1-about-n4 # run: buggy 0457004570
when dead of n3 say "n3 and n4 declare n1 and n2 dead in the same way." "This is split brain. Any two majorities share a member, but two halves do not." # point: n3-about-n1 n3-about-n2 # run: buggy 0457004570
at 900ms say "Each half finds the other silent, but no member is expelled." "A verdict needs a majority of three, and each half has only two members." # run: fixed 5ac565ac56

expect violated a majority decides who is dead
expect violated no live node is suspected
