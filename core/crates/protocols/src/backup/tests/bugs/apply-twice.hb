protocol primary-backup with bug apply-twice
nodes 3
latency 5ms
disk 1ms
set heartbeat 50ms
set election-timeout 100ms..150ms
set answer-timeout 15ms
set client-timeout 200ms
client c1 at n1
drop n1->c1 reply #1
at 1ms timeout n1
at 200ms c1 append x a
at 800ms c1 get x
end 1500ms

expect violated linearizable
