protocol raft
at 1,5s crash n1
loss 99,5%
nodes 1,000
