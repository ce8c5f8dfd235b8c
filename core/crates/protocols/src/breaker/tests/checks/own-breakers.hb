# Each shard has its own breaker, so the broken one does not cut off the other.
protocol breaker
nodes 1
latency 1ms
set shards 2
set window 10
set open-time 500ms
set d2 error-percent 100
client c1
end 3s
expect a healthy shard is never cut off
