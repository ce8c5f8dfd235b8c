# Three clients write and read two keys, with group commit and checkpoints.
protocol wal
nodes 1
latency 1ms
client c1 every 50ms put x or get x
client c2 every 50ms put y or get x
client c3 every 50ms put x or get y
end 100s
