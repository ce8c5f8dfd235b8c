# The leader keeps announcing itself around the ring.
protocol ring
nodes 5
end 750s
