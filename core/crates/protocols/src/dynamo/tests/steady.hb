# Three clients each read and write a key of their own, while anti-entropy runs.
protocol dynamo
latency 1ms..3ms
client c1 every 100ms put x or get x
client c2 every 100ms put y or get y
client c3 every 100ms put z or get z
end 30s
