# y depends on x, and the mget returns both.
protocol causal-store
nodes 4
latency 5ms
client c1
client c2
at 10ms c1 put x 1
at 10ms c1 put y 1
at 200ms c2 mget x y
end 400ms

expect two keys are read as one snapshot
