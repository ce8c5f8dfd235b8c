# The first write reaches n3 after the second, which had replaced it.
protocol dynamo with bug overwrite
nodes 3
latency 10ms
disk 1ms
client c1 at n1
set anti-entropy off
hold n1->n3 store #1
at 10ms c1 put x 1
at 100ms c1 put x 2
at 200ms deliver n1->n3 store #1
end 1s

expect violated replicas never forget a write
