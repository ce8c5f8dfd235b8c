protocol raft
at 1s explode n1
