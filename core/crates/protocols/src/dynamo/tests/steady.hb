# Three clients read and write two keys, while anti-entropy runs.
protocol dynamo
latency 1ms..3ms
client c1 every 100ms put x or get x or put y or get y
client c2 every 100ms put x or get x or put y or get y
client c3 every 100ms put x or get x or put y or get y
end 25s
