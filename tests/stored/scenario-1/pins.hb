# digest: 97f85de3aadfeb30 (world 3, raft 2)
scenario "Stored captions with pins"
protocol raft with bug forget-vote
nodes 5
seed 3
latency 10ms..20ms
latency n2->n1 5ms..50ms heavy
loss n1->n2 0.5%
duplicate 2%
reorder 5%
bandwidth n1->n3 100KB/s
order datagram
disk 1ms..2ms
failures crash-recovery
set heartbeat 40ms
set election-timeout 150ms..300ms
set n3 pre-vote off
client c1 at n3 every 250ms put x or get x
client c2 at n1
log n1 1 1
drop n1->n3 append #4
hold n1->n2 vote-request #1
delay n1->n4 append #2 by 50ms

when leader of n1 by 1s: slow follower by 1ms for 100ms
when kill again: cut n4->c1
when suspend: cut n2->n3 append

at 10ms timeout n1
at 200ms c2 put y seven
at 201ms hold copy of c2->n1 request #1
at 300ms deliver n1->n2 vote-request #1
at 400ms cut n1->n2 append
at 450ms cut n1--n3
at 500ms heal n1--n3
at 550ms partition n5 | all
at 600ms partition n1 n2 | n3 n4 n5
at 700ms heal
at 750ms clog n1->n2 for 50ms
at 800ms crash leader
at 850ms kill n5
at 900ms restart all
at 950ms pause random for 50ms
at 1s suspend n2 for 50ms
at 1050ms resume all
at 1100ms drift n2 500ppm
at 1150ms step n2 by -5s
at 1200ms slew n2 by 20ms at 500ppm
at 1250ms disk n3 slow by 2ms for 100ms
at 1300ms loss 1%
at 1350ms latency n1->n2 30ms
at 1400ms heal core
at 1900ms tell leader transfer n3
chaos seed=7 intensity=10 crash keep-majority from 2s until 2800ms
end 3s

when leader say "{node} leads term {term}." # run: both 1f963c77aa 457ec1e092
at 250ms say "The network holds a copy of the request." # run: buggy 1f963ae100
at 250ms say "The bug is off." # run: fixed 457ec4507c
at 575ms say "Links are cut, and n5 is isolated." # run: both 1f9630f928 457ec80504
at 1500ms say "The core is healed." # run: both 1f9630e279 457ec4ef1c
at 2900ms say "Every action has happened." # run: both 1f9631f963 457ec457ec
when restart again say "{node} restarts." # run: similar 3f378d9d8e
