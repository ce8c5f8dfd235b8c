# Only the client retries the errors of the server.
protocol retries
nodes 1
latency 1ms
set middle-layers 1
set error-percent 20
client c1
end 2s
expect retries do not multiply
