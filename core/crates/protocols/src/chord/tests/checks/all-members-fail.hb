# No node takes a step after the crash, and the ring is gone all the same.
protocol chord
nodes 3
at 1s crash all
end 2s
expect violated there is a ring
