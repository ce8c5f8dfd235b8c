# A paused server handles its timeouts late, which is not a violation.
protocol breaker
nodes 1
latency 1ms
set timeout 200ms
set database-time 150ms
client c1
at 500ms pause n1 for 1s
at 2s pause n1
end 3s
expect no call outlasts its timeout
