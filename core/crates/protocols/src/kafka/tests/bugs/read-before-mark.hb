# n3 leads, but never heard that m is committed.
protocol kafka with bug read-before-mark
nodes 4
latency 5ms
disk 1ms
set heartbeat 50ms
set session-timeout 150ms
set replica-lag 150ms
set client-timeout 60s
client c1 at n2
client c2 at n3
at 300ms c1 append log m
at 315ms cut n2->n3 nothing
at 322ms crash n2
when leader of n3: crash n4
at 560ms c2 get log
end 2500ms

expect violated linearizable
