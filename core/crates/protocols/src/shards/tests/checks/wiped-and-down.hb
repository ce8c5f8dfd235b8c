# Every disk is wiped after a write was acknowledged, and no server restarts.
protocol shards
client c1
at 1s c1 put x 1
at 3s wipe all
end 4s

expect violated no key goes missing
