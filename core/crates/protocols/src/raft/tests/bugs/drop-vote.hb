# n3 votes for n1, hears from it as leader, and then votes for n2 in the same term.
protocol raft with bug drop-vote
nodes 3
latency 5ms
disk 1ms
set heartbeat 50ms
set election-timeout 30s..60s
set client-timeout 60s
at 1ms cut n1--n2
at 10ms timeout n1
at 100ms timeout n2
end 1s

expect violated one leader per term
expect violated running servers never lower a term or index
