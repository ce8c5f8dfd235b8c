# chapter: Locks, leases and fencing
# position: 1548
# summary: Two clients take two locks in opposite orders, and the lock service finds the cycle in its wait-for graph.
# keywords: deadlock, deadlock detection, distributed deadlock, wait-for graph, circular wait, lock ordering, deadlock prevention, victim
# digest: 584be5d3dac24f95 (world 3, lock 3)
# figure: wait-for
# button: "Do not detect deadlocks" set deadlocks ignore

scenario "Deadlock detection"
protocol lock
nodes 3
seed 6
latency 20ms..40ms
set client-timeout 1s
set lease 10s
client c1 at n1
client c2 at n1

at 10ms timeout n1
at 200ms c1 both a b one
at 200ms c2 both b a two
end 4s

when request of c1 say "c1 and c2 both want to edit the files a and b." "Each takes its two locks one at a time. c1 starts with a, and c2 starts with b." # run: this 4430d4430d
when hold of c2 say "c2 gets lock b and asks for lock a." "A client keeps the locks that it has while it waits for the next one." # run: this 4430d4430d
when hold of c1 say "c1 gets lock a and asks for lock b." "Each client now holds the lock that the other one needs." # run: this 4430d4430d
when queue of n1 say "c1 has to wait for c2, which holds lock b." "The leader records this as an arrow from c1 to c2 in its wait-for graph." # point: c1-to-c2 # run: this 4430d4430d
when deadlock say "c2 would have to wait for c1, so the service refuses it." "A cycle in the graph is a deadlock: neither client could continue. To break it, c2 must release lock b and start over." # point: c2-to-c1 # run: this 4430d4430d
when answer of c1 say "c1 got both locks and has finished its edit." "The deadlock cost c2 a retry, but it let c1 continue." # run: this 4430d4430d
when answer of c2 say "c2 finishes too. Both files contain both edits." "If every client took its locks in the same order, a cycle could never form." # run: this 4430d4430d

expect answered 2
expect only real deadlocks are broken
expect no update is lost
expect linearizable
