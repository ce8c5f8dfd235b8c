# c1's first write reaches only n1. After a restart, c1 hears only from n2 and n3.
protocol abd with bug reuse-tag
nodes 3
latency 10ms
disk 1ms
set client-timeout 60s
client c1
client c2
drop c1->n2 update #1
drop c1->n3 update #1
at 10ms c1 put x 1
at 60ms kill c1
at 70ms restart c1
at 80ms cut c1--n1
at 81ms c1 put x 2
at 200ms partition n1 n2 c2 | n3
at 201ms c2 get x
at 300ms partition n1 | n2 n3 c2
at 301ms c2 get x
end 1s

expect violated one value per tag
expect violated linearizable
