# Each side of a partition forms its own ring. The rings never merge, and lookups end at the wrong node.
protocol chord
nodes 8
set ids hashed
set successors 2
set stabilize 100ms
set timeout 50ms
latency 10ms
at 0s partition n1 n4 n7 n8 | n2 n3 n5 n6
end 5s
expect violated there is only one ring
expect violated the ring repairs itself
expect violated lookups find the owner
