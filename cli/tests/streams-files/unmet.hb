protocol raft
nodes 3
end 2s

never leader
