# The one error of d2 is still in the window when d1 opens the shared breaker.
protocol breaker with bug one-breaker-for-all-shards
nodes 1
latency 1ms
set shards 2
set checkout-percent 0
set arrivals even
set service-times constant
set window 40
client c1
at 1s set d2 error-percent 100
at 1050ms set d2 error-percent 0
at 1s set d1 error-percent 100
end 3s
expect d2 failed 1
expect violated a healthy shard is never cut off
