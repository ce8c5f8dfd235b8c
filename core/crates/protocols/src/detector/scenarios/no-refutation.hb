# chapter: Failure detection
# position: 170
# summary: If a suspect does not raise its incarnation number, one faulty link gets it declared dead.
# keywords: SWIM, incarnation number, refutation, false positive, failure detector, group membership
# button: "Let n3 refute" fix
# digest: e042df058719e8b6 (world 3, detector 2)

scenario "SWIM without refutation"
protocol detector with bug no-refutation
nodes 3
seed 1
latency 30ms
disk 1ms
timing asynchronous
set verdict refutable
set heartbeat 75ms
set timeout 250ms

at 500ms cut n3->n1
at 900ms heal
end 2s

when cut say "Messages from n3 to n1 start getting lost." "n3 is healthy, and its heartbeats still reach n2." # run: both b3ed578eb6 76419d7de5
at 700ms say "n1 has timed out and now suspects n3." "Its heartbeats carry the suspicion to n2, and to n3 itself. n3 has 500 ms to refute it." # point: n1 # run: both b3ed578eb6 76419d7de5
when refute say "n3 refutes the suspicion by moving to incarnation {index}." "n2 receives this news and passes it on to n1." # run: fixed 76419d7de5
when heal say "The link recovers, but n3 is still in incarnation 1." "The bug is that n3 never refutes. Within one incarnation, “suspect” overrides “alive”, so its heartbeats change nothing." # point: n3 # run: buggy b3ed5b3ed5
when heal say "The link recovers." "n1 receives heartbeats from n3 again." # run: fixed 7641976419
at 1300ms say "n1 and n2 have declared n3 dead, although both hear it." "Only a higher incarnation number can override a suspicion, so a suspect has to raise its own." # run: buggy b3ed5b3ed5
at 1300ms say "No member has declared n3 dead." "A higher incarnation number overrides a suspicion of the old one." # run: fixed 7641976419

expect n1 dead n3
expect n2 dead n3
expect violated no live node is declared dead
expect violated no live node is suspected
