# A delayed copy of the first write is applied after the second write.
protocol commit-wait with bug write-again
latency 10ms
client c1
delay c1->n1 write #1 by 600ms
at 10ms c1 put x 1
at 300ms c1 put x 2
end 1s
expect violated each write is applied once
