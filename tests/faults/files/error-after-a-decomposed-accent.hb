protocol raft
client c1
at 1s c1 put käse 1,5
