# An order is refunded twice. The books are wrong although another order is always open.
protocol saga with bug refund-twice
nodes 4
latency 28ms..32ms
disk 10ms
client c1
client c2
drop n3->n1 result #2
at 0s tell n4 fail
at 50ms c1 order 30
at 500ms c2 order 10
end 750ms

expect violated no effect happens twice
expect violated stock and money add up
