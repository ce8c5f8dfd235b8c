# Every disk is wiped after a write was acknowledged, and no server restarts.
protocol multipaxos
client c1
at 1s c1 put x 1
at 3s wipe all
end 4s

expect violated chosen values are on disk
