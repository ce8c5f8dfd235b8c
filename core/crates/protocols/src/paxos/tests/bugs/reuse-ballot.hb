# n2 and n3 accept X. n1 restarts before its own disk has it, and uses ballot 1 again. Then a
# promise from before the restart arrives.
protocol paxos with bug reuse-ballot
nodes 3
seed 3
latency 10ms
disk 1ms
set round-timeout 60s
set back-off 60s
set client-timeout 60s
client c1 at n1
client c2 at n1
at 1ms disk n1 slow by 100ms
hold n3->n1 promise #1
drop n1->n2 prepare #2
drop n1->n3 prepare #2
at 10ms c1 propose X
at 200ms crash n1
at 210ms restart n1
at 220ms c2 propose Y
at 500ms deliver n3->n1 promise #1
end 1s

expect violated one value is chosen
expect violated one value per ballot
expect violated linearizable
