# Two clients keep writing and reading replicated keys, beside generated load.
protocol shards
nodes 4
latency 2ms
set replicas 3
set keys 100
set rate 10
client c1 every 50ms put user1 or get user1 or put x or get x
client c2 every 50ms put user2 or get user1 or put x or get x
end 25s
