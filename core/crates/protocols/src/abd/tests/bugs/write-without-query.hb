# c1 writes twice. c2 counts only its own writes, so its later write gets a lower tag.
protocol abd with bug write-without-query
nodes 3
latency 10ms
disk 1ms
set client-timeout 60s
client c1
client c2
at 10ms c1 put x 1
at 100ms c1 put x 2
at 200ms c2 put x 3
at 300ms c1 get x
end 1s

expect violated linearizable
