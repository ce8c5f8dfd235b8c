# Replies to c2's first read, sent before the write, arrive during its second read.
protocol abd with bug count-old-answers
nodes 3
latency 10ms
disk 1ms
client c1
client c2
hold n2->c2 value #1
hold n3->c2 value #1
set client-tries 1
set client-timeout 100ms
at 10ms c2 get x
at 20ms c1 put x 1
at 200ms cut c2->n1
at 200ms cut c2->n2
at 200ms cut c2->n3
at 210ms c2 get x
at 220ms deliver n2->c2 value #1
at 220ms deliver n3->c2 value #1
end 1s

expect violated linearizable
