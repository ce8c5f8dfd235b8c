# chapter: Failure detection
# position: 160
# summary: In SWIM, a member that was only slow can refute a suspicion before it is declared dead.
# keywords: SWIM, suspicion, refutation, incarnation number, false positive, failure detector, group membership, GC pause, timeout
# button: "Disable refutation" bug no-refutation
# button: "Pause n3 for 1 s" pause n3 for 1s
# digest: 9fe20eeb156e0d26 (world 3, detector 2)

scenario "SWIM: refuting a suspicion"
protocol detector
nodes 4
seed 1
latency 30ms
disk 1ms
set verdict refutable
set heartbeat 75ms
set timeout 250ms

at 500ms pause n3 for 400ms
at 1500ms crash n2
end 2800ms

when pause say "n3 pauses for 400 ms, as in a long garbage collection." "It sends no heartbeats while it is paused, so to the others it looks crashed." # point: n3 # run: this ce922ff18b
when suspect say "{node} times out and tells the group that it suspects n3." "In SWIM, a suspect is not declared dead at once. Here it has 500 ms to refute the suspicion." # run: this ce922ff18b
when resume say "n3 resumes and wrongly suspects all the others." "It handled no heartbeats during the pause, so its own timeouts have expired too." # run: this ce922ff18b
at 910ms say "n3 learns that it is suspected, and moves to incarnation 2." "Only n3 can raise its incarnation number. “Alive in incarnation 2” overrides “suspected in incarnation 1”." # point: n3 # run: this ce922ff18b
at 1010ms say "Every member has refuted its suspicion in the same way." "The timeouts gave false positives, but no live member was declared dead." # run: this ce922ff18b
when crash say "Now n2 really crashes." "The others will suspect it in the same way, but this time no refutation will come." # point: n2 # run: this ce922ce922
when dead say "After 500 ms without a refutation, {node} declares n2 dead." "The wait protects slow members, at the cost of confirming a real crash later." # run: this ce922ce922

expect n1 dead none at 1500ms
expect n4 dead none at 1500ms
expect n3 incarnation 2 at 1500ms
expect n1 dead n2
expect n3 dead n2
expect violated no live node is suspected
expect no live node is declared dead
