# The answers to n1's first heartbeat come when n2 has long replaced it.
protocol multipaxos with bug lease-from-answer
nodes 3
latency 10ms
disk 1ms
set heartbeat 10s
set election-timeout 30s..60s
set client-timeout 60s
set reads lease
set lease 400ms
client c1 at n1
client c2 at n2
delay n2->n1 beat #1 by 700ms
delay n3->n1 beat #1 by 700ms
drop n2->n1 prepare #1
drop n2->n1 heartbeat #1
drop n2->n1 accept #1
drop n2->n1 accept #2
at 420ms timeout n1
at 450ms c1 put x 1
at 860ms timeout n2
at 910ms c2 put x 2
at 1170ms c1 get x
end 2s

expect violated linearizable
