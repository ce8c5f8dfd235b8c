# n2 waits longer for a heartbeat than the others do, and its own settings decide how long it may take.
protocol bully
nodes 3
latency 10ms
set n2 election-timeout 5s
set n2 answer-timeout 2s
set n1 coordinator-timeout 300ms
at 100ms crash n3
end 6s
expect every node learns who leads
