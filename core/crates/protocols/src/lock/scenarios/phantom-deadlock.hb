# chapter: Locks, leases and fencing
# position: 1748
# summary: A wait-for graph with an outdated edge reports a deadlock that does not exist.
# keywords: phantom deadlock, false deadlock, wait-for graph, deadlock detection, distributed deadlock
# digest: 9eb8a95f1eda467a (world 3, lock 3)
# figure: wait-for
# button: "Remove stale edges" fix

scenario "A phantom deadlock"
protocol lock with bug stale-edges
nodes 3
seed 6
latency 20ms..40ms
set client-timeout 5s
set lease 10s
set work 300ms
client c1 at n1
client c2 at n1

at 10ms timeout n1
at 200ms c2 edit b one
at 380ms c1 both b a two
at 1500ms c2 edit a three
end 3s

when queue of n1 say "c1 has to wait for c2, which holds lock b." "The leader records this as an edge from c1 to c2 in its wait-for graph." # run: both a15af191a5 bdc8b1a44f
when answer of c2 say "c2 finishes and releases lock b." "c1's wait is about to end, but n1 will leave the edge in its graph." # run: buggy a15af191a5
when answer of c2 say "c2 finishes and releases lock b." "c1's wait is about to end, and n1 will remove the edge from its graph." # run: fixed bdc8b1a44f
when hold of c1 say "c1 gets lock b and asks for lock a, which is free." "c1 is no longer waiting for another client." # run: both a15af191a5 bdc8b1a44f
when deadlock say "c2 asks for lock a, and n1 refuses it as a deadlock." "The stale edge says that c1 still waits for c2. This is a phantom deadlock: c2 only needed to wait its turn." # point: c1-to-c2 # run: buggy a15afa15af
at 1530ms say "c2 asks for lock a and waits for c1." "The graph has only this one edge, so there is no cycle." # run: fixed bdc8bbdc8b
at 2190ms say "c2 finishes too." "The service reported no deadlock, because there was none." # run: fixed bdc8bbdc8b

expect violated only real deadlocks are broken
