# The client crashes before its request ends, and the middle layer goes on retrying.
protocol retries with bug retry-at-every-layer
nodes 1
latency 1ms
set middle-layers 1
set rate 10
set arrivals even
client c1
at 0s crash n1
set deadlines off
at 150ms crash c1
end 3s
expect violated retries do not multiply
