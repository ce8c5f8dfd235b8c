# chapter: Locks, leases and fencing
# position: 1730
# summary: Why a wait-for graph must forget waits that are over.
# keywords: phantom deadlock, wait-for graph, deadlock detection
# digest: 9eb8a95f1eda467a (world 3, lock 3)

scenario "A deadlock that was none"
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

when queue of n1 say "c1 waits for c2, and n1 keeps that in its wait-for graph." # run: both a15af191a5 bdc8b1a44f
when answer of c2 say "c2 is done, and gives the lock back." "c1 waits no longer. The edge stays in the graph." # run: buggy a15af191a5
when hold of c1 say "c1 has the lock of b, then that of a." # run: both a15af191a5 bdc8b1a44f
when deadlock say "c2 wants a. It would wait for c1, and c1, says the graph, for c2." "That was a while ago. c1 waits for nobody: a phantom deadlock." # run: buggy a15afa15af
when answer of c2 say "c2 finishes and releases the lock." "c1 is no longer waiting, so n1 removes that edge from the wait-for graph." # run: fixed bdc8b1a44f
at 1530ms say "c2 asks for a and waits for c1. The graph has no cycle." # run: fixed bdc8bbdc8b
at 2190ms say "c2 finishes too. No deadlock was reported, because there was none." # run: fixed bdc8bbdc8b

expect violated only real deadlocks are broken
