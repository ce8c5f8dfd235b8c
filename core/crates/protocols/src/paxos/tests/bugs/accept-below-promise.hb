# n3 has promised and accepted ballot 2 when n1's ballot 1 arrives.
protocol paxos with bug accept-below-promise
nodes 3
latency 10ms
disk 1ms
set round-timeout 60s
set back-off 60s
set client-timeout 60s
client c1 at n1
client c2 at n2
at 1ms cut n1--n2
hold n1->n3 accept #1
at 10ms c1 propose X
at 100ms c2 propose Y
at 200ms deliver n1->n3 accept #1
end 1s

expect violated one value is chosen
expect violated promises are kept
expect violated linearizable
