protocol   raft
end 0.1s
# digest: 0000000000000000
