# n2 is cut off and keeps only its last successor, n4. When that crashes, n2 cannot reach the ring.
protocol chord
nodes 6
latency 10ms
set successors 2
at 0s partition n2 | n1 n3 n4 n5 n6
at 2s crash n4
end 3s
expect violated every member reaches the ring
