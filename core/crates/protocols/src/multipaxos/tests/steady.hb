# Two clients write and read through a stable leader.
protocol multipaxos
nodes 5
client c1 every 50ms put x or get x
client c2 every 50ms put y or get y
end 60s
