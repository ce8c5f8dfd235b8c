# Five servers in two groups that no straight line separates.
scenario "Two-phase commit, five servers and a partition"
protocol commit
nodes 5
client c1
at 50ms c1 transfer alice bob 100
at 120ms partition n1 n2 n4 | n3 n5
end 800ms
