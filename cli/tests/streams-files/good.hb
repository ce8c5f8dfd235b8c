scenario "Good"
protocol raft
nodes 3
seed 5
client c1 every 200ms put x
when leader say "{node} leads."
at 500ms crash n1
end 900ms

expect linearizable
