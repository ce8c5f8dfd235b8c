protocol raft
seed 4
client c1
at 500ms disk all lies
at 1s c1 put x 1
at 2s crash all
end 3s
