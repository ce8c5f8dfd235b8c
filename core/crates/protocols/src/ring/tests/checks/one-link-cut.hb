# n1 always skips n2, which therefore never learns who leads, although the leader could reach it.
protocol ring
nodes 3
latency 10ms
set ids ascending
at 0s cut n1->n2
end 8s
expect violated every node learns who leads
