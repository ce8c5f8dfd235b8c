# Three clients read and write two keys.
protocol replicas
latency 2ms..6ms
client c1 every 50ms put x or get x or put y or get y
client c2 every 50ms put x or get x or put y or get y
client c3 every 50ms put x or get x or put y or get y
end 25s
