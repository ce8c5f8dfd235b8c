protocol raft
client c1
at 1s c1 put x 1
at 2s wipe n1 n2
end 3s
