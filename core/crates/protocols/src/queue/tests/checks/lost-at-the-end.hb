# The broker loses its disk while every other node is down, so no step follows the loss.
protocol queue
nodes 1
client c1
at 10ms crash n1
at 100ms c1 publish a
at 1s crash c1
at 1100ms wipe b1
end 2s
expect violated no confirmed message is lost
