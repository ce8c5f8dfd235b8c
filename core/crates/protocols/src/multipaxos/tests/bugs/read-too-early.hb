# n2 leads and holds a lease, but what it has taken over is not chosen again yet.
protocol multipaxos with bug read-too-early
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
delay n2->n3 accept #1 by 300ms
at 420ms timeout n1
at 450ms c1 put x 1
at 510ms kill n1
at 960ms timeout n2
at 1010ms c2 get x
end 2s

expect violated linearizable
