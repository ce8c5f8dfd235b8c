protocol raft
nodes 2
