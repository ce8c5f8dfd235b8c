# Pages and checkouts, of which a quarter are traced.
protocol shop
nodes 2
latency 1ms..2ms
set breaker on
set cache-size 20
client c1
end 30s
