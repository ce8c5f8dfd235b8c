# Every disk lies about its syncs, so the crash loses acknowledged writes. No server restarts.
protocol replicas
latency 2ms..6ms
client c1 every 50ms put x or get x or put y or get y
client c2 every 50ms put x or get x or put y or get y
client c3 every 50ms put x or get x or put y or get y
at 1s disk all lies
at 3s crash all
end 6s

expect violated acknowledged writes are not lost
