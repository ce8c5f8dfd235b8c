protocol raft with bug half-is-enough
nodes 4
latency 5ms
disk 1ms
set heartbeat 50ms
set election-timeout 30s..60s
set client-timeout 60s
at 1ms partition n1 n2 | n3 n4
at 10ms timeout n1
at 10ms timeout n3
end 1s

expect violated one leader per term
