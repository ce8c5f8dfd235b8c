# Two clients write and read through a loyal primary.
protocol pbft
nodes 4
client c1 every 50ms put x or get x
client c2 every 50ms put y or get y
end 50s
