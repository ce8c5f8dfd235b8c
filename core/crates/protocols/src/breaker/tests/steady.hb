# Pages and checkouts, with a payment service that keeps its breaker opening and probing.
protocol breaker
nodes 2
latency 1ms..2ms
set rate 100
set shards 2
set window 10
set minimum-calls 10
set open-time 500ms
set probes 3
set p1 error-percent 50
client c1
end 20s
