# Two clients write and read keys on three servers.
protocol commit-wait
client c1 every 20ms put x or put y or get x
client c2 every 20ms put z or snapshot x y
end 150s
