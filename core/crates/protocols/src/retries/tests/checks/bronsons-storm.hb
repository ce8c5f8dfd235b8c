# The example of Bronson et al.: a capacity of 300/s, a load of 280/s, one retry and an outage of 10 s.
protocol retries
nodes 3
latency 1ms..2ms
set rate 280
set attempts 2
set backoff 0s
set retry-budget off
set deadlines off
set service-times constant
client c1
at 2s pause all for 10s
end 20100ms
expect goodput > 250 at 2s
expect retries > 250 at 5s
expect queue-depth > 580 at 16s
expect throughput = 300 at 19500ms
expect goodput = 0
expect violated overload ends with its cause
