protocol raft
expect violated one leader per term
end 1s
