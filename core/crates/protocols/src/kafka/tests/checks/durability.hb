# n3's disk only pretends to sync, so the leader commits a record that is not on it.
protocol kafka
latency 10ms
client c1
at 200ms disk n3 lies
at 300ms c1 put x 1
end 1s

expect violated in-sync replicas have every commit
