# Every copy of an acknowledged write is wiped, and no server runs afterwards.
protocol dynamo
latency 5ms
client c1
at 100ms c1 put x 1
at 300ms wipe all
end 1s

expect violated acknowledged writes are not lost
