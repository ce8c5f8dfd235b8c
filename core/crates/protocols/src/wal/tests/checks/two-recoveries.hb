# A crash interrupts recovery, and the second recovery finds the same writes.
protocol wal
nodes 1
latency 20ms
disk 20ms
set replay-time 40ms
client c1
at 10ms c1 put x 1
at 80ms c1 put y 2
at 160ms crash n1
at 200ms restart n1
at 260ms crash n1
at 300ms restart n1
end 500ms

expect acknowledged writes survive
expect a crash in recovery changes nothing
