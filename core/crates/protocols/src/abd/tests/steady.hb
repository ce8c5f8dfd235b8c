# Two clients write and read two registers.
protocol abd
nodes 5
client c1 every 50ms put x or get y
client c2 every 50ms put y or get x
end 60s
