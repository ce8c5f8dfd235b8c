protocol raft with bug forget-vote
nodes 3
