# n1 loses an acknowledged update with its disk, and never restarts to show it.
protocol crdt
latency 5ms
client c1 at n1
at 0ms partition n1 | n2 n3
at 100ms c1 increment x 1
at 300ms wipe n1
end 1s

expect violated acknowledged updates survive
