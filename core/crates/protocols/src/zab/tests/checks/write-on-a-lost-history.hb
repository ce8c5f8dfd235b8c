# All servers lose their disks, so the second write is answered from a history that lacks the first.
protocol zab
latency 20ms
client c1 at n3

at 250ms c1 put x 1
at 400ms wipe all
at 410ms restart all
at 800ms c1 cas x 1 2
end 1s

expect violated writes are linearizable
expect violated all servers deliver the same history
expect violated linearizable
expect violated committed writes are on disk
