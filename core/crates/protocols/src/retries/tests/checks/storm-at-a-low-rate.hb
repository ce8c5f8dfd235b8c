# A storm is found even if it has only a few requests each second.
protocol retries
nodes 1
latency 1ms
set rate 4
set arrivals even
set workers 1
set queue 20
set service-time 200ms
set service-times constant
set attempts 2
set backoff 0s
set retry-budget off
set deadlines off
client c1
at 1s pause n1 for 5s
end 30s
expect violated overload ends with its cause
