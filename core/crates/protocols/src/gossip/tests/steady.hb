# Two clients update and delete keys, which spread among ten nodes.
protocol gossip
nodes 10
set exchange push-pull
client c1 every 100ms tell x or tell y or delete y
client c2 every 100ms tell z or read x
end 50s
