# c2 reads at n1 what n1 alone has; then n1 dies.
protocol primary-backup with bug show-before-ack
nodes 3
latency 5ms
disk 1ms
set heartbeat 50ms
set election-timeout 100ms..150ms
set answer-timeout 15ms
set client-timeout 60s
client c1 at n1
client c2 at n1
client c3 at n2
drop n1->n2 append #1
drop n1->n3 append #1
at 1ms timeout n1
at 200ms c1 put x 1
at 210ms c2 get x
at 220ms crash n1
at 230ms timeout n2
at 300ms c3 get x
end 1500ms

expect violated linearizable
