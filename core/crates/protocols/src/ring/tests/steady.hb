# The leader keeps announcing itself around the ring.
protocol ring
nodes 12
end 120s
