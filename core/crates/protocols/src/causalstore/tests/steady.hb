# Three clients in two sites read and write two keys.
protocol causal-store
nodes 4
latency 1ms..3ms
client c1 every 50ms put x or get x or put y or mget x y
client c2 every 50ms put x or get x or put y or mget x y
client c3 every 50ms put x or get x or put y or mget x y
end 20s
