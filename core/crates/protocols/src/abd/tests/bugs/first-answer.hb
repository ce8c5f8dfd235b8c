# n3 has missed the write, and its reply arrives first.
protocol abd with bug first-answer
nodes 3
latency 10ms
disk 1ms
set client-timeout 60s
client c1
client c2
drop c1->n3 update #1
delay n1->c2 value #1 by 10ms
delay n2->c2 value #1 by 10ms
at 10ms c1 put x 1
at 100ms c2 get x
end 1s

expect violated linearizable
