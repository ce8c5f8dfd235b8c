# One value is chosen, and two clients keep asking for it.
protocol paxos
nodes 5
client c1 every 20ms propose
client c2 every 20ms propose
end 200s
