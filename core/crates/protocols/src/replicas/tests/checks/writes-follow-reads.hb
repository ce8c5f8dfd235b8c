# c2 reads a write that a failover then rolls back, and c2's next write is committed without it.
protocol replicas
latency 10ms
set read-concern local
set c1 client-tries 1
client c1 at n1
client c2 at n1
at 100ms partition n1 | n2 n3
at 200ms c1 put x 1
at 300ms c2 get x
at 400ms timeout n2
at 900ms heal
at 1500ms c2 put y 1
end 3s

expect violated writes build on earlier reads
