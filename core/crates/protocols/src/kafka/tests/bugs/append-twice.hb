protocol kafka with bug append-twice
nodes 3
latency 5ms
disk 1ms
set heartbeat 50ms
set session-timeout 150ms
set replica-lag 150ms
set client-timeout 200ms
client c1 at n2
drop n2->c1 reply #1
at 300ms c1 append log m
at 1500ms c1 get log
end 2500ms

expect violated linearizable
