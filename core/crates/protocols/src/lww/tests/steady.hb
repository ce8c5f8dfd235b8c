# Three clients read and write two keys, while anti-entropy runs.
protocol lww
latency 1ms..3ms
set stamps vector
set anti-entropy 200ms
client c1 every 50ms put x or get x or put y or get y
client c2 every 50ms put x or get x or put y or get y
client c3 every 50ms put x or get x or put y or get y
end 25s
