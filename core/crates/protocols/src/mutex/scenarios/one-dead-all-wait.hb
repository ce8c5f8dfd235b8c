# chapter: Logical time and ordering
# position: 800
# summary: An algorithm that needs a reply from every process stops when any one of them crashes.
# keywords: mutual exclusion, liveness, crash, fault tolerance, Lamport's algorithm
# digest: 274a580a32402b23 (world 3, mutex 2)
# button: "Keep n3 running" remove at 100ms crash; remove at 1s restart

scenario "Mutual exclusion: one crash blocks everyone"
protocol mutex
nodes 3
seed 1
latency 20ms..40ms

at 100ms crash n3
at 200ms tell n1 enter
at 1s restart n3
end 1500ms

when crash say "n3 crashes." "It does not hold the resource, and has never asked for it." # run: this d69288035a
when ask of n1 say "n1 requests the resource." "n2 will acknowledge the request, but n3 cannot." # run: this d69287060e
at 900ms say "n1 is still waiting for n3." "n1 cannot tell whether n3 has crashed, or has sent an earlier request that is still in flight." # point: n3 # run: this d69287060e
when exit say "n3 restarts, but has lost its queue and cannot rejoin." "n1 will wait forever. Locks that tolerate crashes use leases and quorums instead." # run: this d6928d6928

expect n1 state waiting at 900ms
expect n1 heard 1 of 2
expect n1 entered 0
expect n3 status down
