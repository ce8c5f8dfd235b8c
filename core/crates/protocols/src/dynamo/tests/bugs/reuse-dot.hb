# n1 sends a write before it is on disk, loses it, and gives its dot to the next write.
protocol dynamo with bug reuse-dot
nodes 3
latency 10ms
disk 1ms
seed 3
client c1 at n1
client c2 at n1
set anti-entropy off
at 1ms disk n1 slow by 500ms
at 10ms c1 put x 1
at 60ms crash n1
at 70ms restart n1
at 80ms c2 put x 2
end 1s

expect violated one version per dot
