# Every disk is wiped after a write was acknowledged, and no server restarts.
protocol kafka
client c1
at 1s c1 put x 1
at 3s wipe all
end 4s

expect violated acknowledged writes are not lost
