# Every disk lies about its syncs, so the crash loses acknowledged writes. No server restarts.
protocol shards
nodes 4
latency 2ms
set replicas 3
set keys 100
set rate 10
client c1 every 50ms put user1 or get user1 or put x or get x
client c2 every 50ms put user2 or get user1 or put x or get x
at 1s disk all lies
at 3s crash all
end 6s

expect violated no key goes missing
