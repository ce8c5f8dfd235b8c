# n2 takes over and dies; n3, which never heard of it, takes over next.
protocol primary-backup with bug same-epoch
nodes 3
latency 5ms
disk 1ms
set heartbeat 50ms
set election-timeout 100ms..150ms
set answer-timeout 15ms
set client-timeout 60s
at 1ms timeout n1
at 200ms partition n1 n2 | n3
at 205ms crash n1
at 210ms timeout n2
at 235ms kill n2
at 240ms timeout n3
end 1500ms

expect violated one primary per epoch
