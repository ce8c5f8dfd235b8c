# All servers restart and forget n2's epoch, so n2 uses it again.
protocol primary-backup with bug forget-epoch
nodes 3
latency 5ms
disk 1ms
set heartbeat 50ms
set election-timeout 100ms..150ms
set answer-timeout 15ms
set client-timeout 60s
log n1 1
log n2 1 1
log n3 1
drop n2->n1 append #1
at 100ms timeout n2
at 130ms kill n1 n2 n3
at 140ms restart n1 n2 n3
at 150ms timeout n2
end 1500ms

expect violated one primary per epoch
expect violated epochs never decrease
