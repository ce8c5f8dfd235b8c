# Requests pass a middle layer, and the client retries the few that fail.
protocol retries
nodes 3
latency 1ms..2ms
set rate 100
set middle-layers 1
set error-percent 5
client c1
end 30s
