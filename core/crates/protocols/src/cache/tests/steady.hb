# Two clients read and write more keys than the caches hold.
protocol cache
nodes 2
latency 1ms..2ms
set rate 60
set keys 300
set popularity zipf
set write-percent 10
set ttl 2s
client c1
client c2
end 20s
