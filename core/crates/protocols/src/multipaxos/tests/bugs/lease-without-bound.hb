# n1's clock runs at 70%: its 400 ms are 571 ms for the others.
protocol multipaxos with bug lease-without-bound
nodes 3
latency 10ms
disk 1ms
set heartbeat 10s
set election-timeout 30s..60s
set client-timeout 60s
set reads lease
set lease 400ms
set clock-drift-bound 1000000
client c1 at n1
client c2 at n2
drop n2->n1 prepare #1
drop n2->n1 heartbeat #1
drop n2->n1 accept #1
drop n2->n1 accept #2
at 1ms drift n1 -300000ppm
at 610ms timeout n1
at 640ms c1 put x 1
at 1045ms timeout n2
at 1070ms c2 put x 2
at 1120ms c1 get x
end 2s

expect violated linearizable
