# n2 has the write, but does not know yet that it was acknowledged.
protocol primary-backup with bug read-locally
nodes 3
latency 5ms
disk 1ms
set heartbeat 50ms
set election-timeout 100ms..150ms
set answer-timeout 15ms
set client-timeout 60s
client c1 at n1
client c2 at n2
at 1ms timeout n1
at 200ms c1 put x 1
at 219ms crash n1
at 220ms timeout n2
at 250ms c2 get x
end 1500ms

expect violated linearizable
