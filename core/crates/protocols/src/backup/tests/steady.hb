# Three clients read and write two keys through the primary.
protocol primary-backup
latency 1ms..3ms
client c1 every 50ms put x or get x or put y or get y
client c2 every 50ms put x or get x or put y or get y
client c3 every 50ms put x or get x or put y or get y
end 25s
