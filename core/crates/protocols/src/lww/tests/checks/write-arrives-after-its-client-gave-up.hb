# c2's write began after c1's was acknowledged, but n2's clock is behind when it finally arrives.
protocol lww
latency 5ms
set client-tries 1
client c1 at n1
client c2 at n2
latency c2->n2 500ms
at 0ms step n2 by -5s
at 100ms c1 put x 1
at 200ms c2 put x 2
end 1s

expect violated a later write is not dropped
