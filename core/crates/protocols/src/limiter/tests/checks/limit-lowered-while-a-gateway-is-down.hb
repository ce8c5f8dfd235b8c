# The higher limit that a dead gateway knew does not excuse the others.
protocol limiter with bug each-gateway-in-full
nodes 3
latency 1ms
set limit 1000
set burst 1000
set rate 90
client c1
at 500ms crash n3
at 1s set limit 10
at 1s set burst 10
end 3s
expect violated no client exceeds its limit
