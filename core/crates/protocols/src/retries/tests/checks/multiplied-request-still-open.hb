# The run ends while the request that the middle layer has retried is still open.
protocol retries with bug retry-at-every-layer
nodes 1
latency 20ms
set middle-layers 1
set rate 10
set arrivals even
set backoff 0s
set error-percent 100
set service-times constant
client c1
end 250ms
expect violated retries do not multiply
