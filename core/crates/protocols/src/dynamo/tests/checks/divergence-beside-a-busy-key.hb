# The replicas of x keep different writes for good, while the writes of y never stop.
protocol dynamo with bug equal-stamps
latency 5ms
set conflicts last-write-wins
set resolution 10s
set compare 200ms
client c1 at n1
client c2 at n2
client c3 at n3 every 50ms put y
at 100ms c1 put x a
at 100ms c2 put x b
end 2s

expect violated replicas converge through anti-entropy
expect violated acknowledged writes are not lost
