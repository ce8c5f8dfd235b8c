# Of five servers, n1 has its own vote and n2's, which the network delivers twice.
protocol raft with bug count-votes-twice
nodes 5
latency 5ms
disk 1ms
set heartbeat 50ms
set election-timeout 30s..60s
set client-timeout 60s
at 1ms partition n1 n2 | n3 n4 n5
duplicate n2->n1 vote-granted #1
at 10ms timeout n1
at 10ms timeout n3
end 1s

expect violated one leader per term
