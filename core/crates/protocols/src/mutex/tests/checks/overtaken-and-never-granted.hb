# n1 lets the later request of n2 go first. The reply to its own request is lost, so it never enters.
protocol mutex with bug reply-while-wanting
nodes 2
latency 10ms
set algorithm ricart-agrawala
drop n2->n1 reply #1
at 10ms tell n1 n2 enter
end 1s
expect violated granted in timestamp order
