# chapter: Failure detection
# position: 180
# summary: An old suspicion must not override the verdict that a member is dead.
# keywords: SWIM, group membership, stale message, suspicion, incarnation number, flapping
# button: "Let “dead” be final" fix
# digest: 9214413da05cd0fb (world 3, detector 2)

scenario "SWIM: a stale suspicion revives a dead member"
protocol detector with bug suspect-revives
nodes 3
seed 1
latency 30ms
disk 1ms
set verdict refutable
set heartbeat 75ms
set timeout 250ms

delay n2->n1 heartbeat #13 by 900ms
at 500ms crash n3
end 2500ms

when crash say "n3 crashes and will not come back." "The other members should suspect it, declare it dead, and keep to that verdict." # run: both 4964749647 b5e9eb5e9e
when suspect say "{node} times out and suspects n3." "Every heartbeat carries its sender's view of the group, so its heartbeats now say “n3 is a suspect”." # run: both 4964749647 b5e9eb5e9e
when dead of n1 say "No refutation has come, so n1 and n2 declare n3 dead." "A heartbeat that n2 sent just before its verdict is still on its way to n1." # run: both 4964749647 b5e9eb5e9e
at 1310ms say "That heartbeat turns n3 from dead back into a suspect." "The bug lets “suspect” override “dead” within the same incarnation." # point: n1 # run: buggy 4964749647
at 2200ms say "n3 was declared dead again, and has been revived again." "Stale messages make the membership list flap. A verdict must override every suspicion of the same incarnation." # run: buggy 4964749647
at 1310ms say "That heartbeat has arrived, and n1 still lists n3 as dead." "Within one incarnation, “dead” overrides “suspect”." # point: n1 # run: fixed b5e9eb5e9e
at 2200ms say "Even a heartbeat delayed by 900 ms has changed nothing." "Only n3 itself could reverse the verdict, by coming back with a higher incarnation number." # run: fixed b5e9eb5e9e

expect violated dead members stay dead
