protocol raft with bug leader-rewrites
nodes 3
latency 5ms
disk 1ms
set heartbeat 50ms
set election-timeout 30s..60s
set client-timeout 60s
log n1 1 1
log n2 1 1
log n3 1 1
at 10ms timeout n1
end 1s

expect violated a leader never rewrites its log
