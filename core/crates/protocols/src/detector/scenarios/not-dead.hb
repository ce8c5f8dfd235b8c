# chapter: Failure detection
# position: 150
# summary: A node that can receive but not send is declared dead by a majority, and has to step down.
# keywords: failure detector, asymmetric partition, one-way link failure, network partition, majority quorum, heartbeat, timeout, false positive
# button: "Let each decide alone" set verdict alone
# digest: 548dd0e144c2ef9c (world 3, detector 2)

scenario "A majority declares a live node dead"
protocol detector
nodes 5
seed 1
latency 30ms
disk 1ms
set verdict majority
set heartbeat 75ms
set timeout 250ms

at 500ms cut n1->n2
at 500ms cut n1->n3
at 500ms cut n1->n4
at 500ms cut n1->n5
at 1500ms heal
end 2100ms

when cut say "From now on, every message that n1 sends is lost." "This is an asymmetric partition: n1 is healthy and still receives the others' heartbeats." # point: n1 # run: this fa8966644c
at 750ms say "The other four members time out waiting for n1." "None of them can tell a crash from a broken link, so each reports n1 as silent in its heartbeats and counts the reports." # run: this fa8966644c
when dead say "A majority finds n1 silent, so {node} declares it dead." "The verdict is a false positive, but no member can know that from a timeout." # point: {node}-about-n1 # run: this fa8966644c
when step-down say "n1 learns of the verdict and steps down." "A node must accept the majority's decision even when it is wrong, because the others may now take over its work." # point: n1 # run: this fa8966644c
when heal say "The links are repaired." "n1's heartbeats reach the other members again, and they withdraw their reports." # run: this fa896fa896
when return of n1 say "n1 learns that it counts as alive again, and rejoins." "It was running the whole time. “Dead” was a decision of the group, not a fact about the machine." # run: this fa896fa896

expect n1 outvoted yes at 1400ms
expect n2 dead n1 at 1400ms
expect n5 dead n1 at 1400ms
expect n1 outvoted no
expect n2 dead none
expect a majority decides who is dead
expect violated no live node is suspected
