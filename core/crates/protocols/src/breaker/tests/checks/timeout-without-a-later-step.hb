# The only call never ends, and no node takes a step after its timeout.
protocol breaker with bug no-timeout
nodes 1
latency 1ms
set rate 10
set arrivals even
client c1
at 0s crash d1 p1
at 150ms crash c1
end 3s
expect violated no call outlasts its timeout
