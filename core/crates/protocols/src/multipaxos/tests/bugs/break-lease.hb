protocol multipaxos with bug break-lease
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
drop n2->n1 prepare #1
drop n2->n1 heartbeat #1
drop n2->n1 accept #1
drop n2->n1 accept #2
at 420ms timeout n1
at 450ms c1 put x 1
at 500ms timeout n2
at 540ms c2 put x 2
at 610ms c1 get x
end 2s

expect violated linearizable
