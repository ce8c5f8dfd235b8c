# Three of five servers are down, so no election can succeed (Raft paper, section 2).
protocol raft
nodes 5
seed 3
at 600ms crash n4
at 601ms crash n1
at 602ms crash n2
end 2s
