# chapter: Kafka: partitions and consumer groups
# position: 2730
# summary: With two batches in flight, a leader that accepts a gap in the sequence numbers stores the retried batch last.
# keywords: Kafka, message ordering, reordering, retry, max.in.flight.requests.per.connection, sequence number, out of order
# button: "Reject gaps in sequence" fix
# digest: b475a99b44e65707 (world 3, kafka 3)

scenario "Kafka: a retry reorders records"
protocol kafka with bug retry-reorders
nodes 3
seed 1
latency 30ms
disk 2ms
set partitions 2
client c1

drop c1->n2 produce #1
at 200ms c1 send x a
at 280ms c1 send x b
end 900ms

at 295ms say "c1 has sent x:a and then x:b, but x:a is lost." "Both records have the same key, so they belong in one partition, in that order." # run: both 77f6977f69 e9045e9045
when append of n2 say "n2 appends batch #1, although #0 is missing." "The log now starts with the later record, and nothing can be inserted before it." # point: p0-0 # run: buggy 77f6977f69
at 480ms say "c1 has retried x:a, and n2 appends it after x:b." "A consumer that keeps the latest value of x will end up with the older one." # point: p0-1 # run: buggy 77f6977f69
when out-of-order say "n2 rejects batch #1, because #0 is missing." "The leader appends only the next sequence number of each producer." # run: fixed e9045e9045
when answer of c1 say "c1 has retried both batches, and they are stored in order." "The producer can keep several batches in flight without risking their order." # run: fixed e9045e9045

expect answered 2
expect violated records with one key stay in order
