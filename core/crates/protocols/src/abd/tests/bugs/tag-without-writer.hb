# Both writers query before either has written, so both choose tag 1.
protocol abd with bug tag-without-writer
nodes 3
latency 10ms
disk 1ms
set client-timeout 60s
client c1
client c2
client c3
client c4
delay c1->n2 update #1 by 10ms
delay c1->n3 update #1 by 10ms
at 10ms c1 put x X
at 11ms c2 put x Y
at 100ms partition n1 n2 c3 | n3
at 101ms c3 get x
at 200ms partition n1 | n2 n3 c4
at 201ms c4 get x
at 300ms heal
at 301ms partition n1 n3 c3 | n2
at 302ms c3 get x
end 1s

expect violated one value per tag
expect violated linearizable
