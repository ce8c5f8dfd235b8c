protocol raft
with bug forget-vote
