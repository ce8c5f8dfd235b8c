# chapter: Failure detection
# position: 190
# summary: A suspicion must name an incarnation, not just a node.
# keywords: SWIM, incarnation number, restart, crash recovery, group membership, suspicion timeout
# button: "Cancel the old suspicion" fix
# digest: 411844cdfd5cf1e5 (world 3, detector 2)

scenario "SWIM: a suspicion outlives a restart"
protocol detector with bug suspicion-of-anyone
nodes 3
seed 1
latency 30ms
disk 1ms
set verdict refutable
set heartbeat 75ms
set timeout 250ms

at 500ms kill n3
at 900ms restart n3
end 2s

when kill say "n3's process is killed during incarnation 1." "The incarnation number is on disk, and goes up every time the member starts." # run: both 44db71cca4 abc2d4d042
when suspect say "{node} times out and suspects n3." "It starts a timer. Unless the suspicion is refuted within 500 ms, n3 will be declared dead." # run: both 44db71cca4 abc2d4d042
when restart say "n3 restarts in incarnation 2." "Its heartbeats now carry the higher number, which overrides the suspicion." # point: n3 # run: both 44db744db7 abc2dabc2d
when alive say "{node} learns that n3 is alive in incarnation {index}." "The bug is that the timers for the old suspicion keep running." # run: buggy 44db744db7
at 1280ms say "The old timers expire, and n1 and n2 declare n3 dead." "No member ever suspected incarnation 2. A suspicion must end with the incarnation that it was about." # point: n1 n2 # run: buggy 44db744db7
when alive say "{node} learns that n3 is alive in incarnation {index}." "The suspicion was about incarnation 1, so its timer is cancelled." # run: fixed abc2dabc2d
at 1300ms say "The 500 ms have passed, and no member declares n3 dead." "A restarted member does not inherit suspicions of its earlier incarnation." # run: fixed abc2dabc2d

expect violated only suspects are declared dead
