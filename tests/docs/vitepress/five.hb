protocol raft
nodes 5
end 2s
