# Every node loses the link to its neighbour and skips it, so the ring goes round the circle twice.
protocol chord
nodes 5
set successors 2
at 0s cut n1--n2
at 0s cut n2--n3
at 0s cut n3--n4
at 0s cut n4--n5
at 0s cut n5--n1
end 2s
expect violated the ring is in order
