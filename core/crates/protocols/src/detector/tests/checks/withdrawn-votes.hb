# n3 and n4 once found n1 silent, but have heard from it since. Later, half of the votes declare n1 dead.
protocol detector with bug half-decides
nodes 4
latency 10ms
set verdict majority
at 1s cut n1->n2
at 1500ms heal
at 2s cut n1->n3
at 2500ms heal
at 3s cut n1->n4
at 3500ms heal
at 4s cut n1->n2
at 4s cut n1->n3
end 5s
expect violated no live node is suspected
expect violated a majority decides who is dead
