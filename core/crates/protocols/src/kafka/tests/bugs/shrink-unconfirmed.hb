# n2 is cut off from n3 and from the controller, and goes on without n3.
protocol kafka with bug shrink-unconfirmed
nodes 3
latency 5ms
disk 1ms
set heartbeat 50ms
set session-timeout 150ms
set replica-lag 150ms
set client-timeout 60s
client c1 at n2
at 300ms partition n2 c1 | n1 n3
at 310ms c1 append log m
end 2500ms

expect violated in-sync replicas have every commit
expect violated acknowledged writes are not lost
