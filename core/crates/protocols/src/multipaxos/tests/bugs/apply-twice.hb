protocol multipaxos with bug apply-twice
nodes 3
latency 10ms
disk 1ms
set heartbeat 10s
set election-timeout 30s..60s
set client-timeout 200ms
client c1 at n1
drop n1->c1 reply #1
at 10ms timeout n1
at 50ms c1 append x a
at 500ms c1 get x
end 1s

expect violated linearizable
