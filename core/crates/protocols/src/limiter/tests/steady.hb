# Two clients send more than their limit through gateways that share a counter.
protocol limiter
nodes 3
latency 1ms..2ms
set sharing counter
set limit 40
set rate 60
client c1
client c2
end 30s
