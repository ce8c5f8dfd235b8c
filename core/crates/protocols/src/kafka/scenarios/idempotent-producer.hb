# chapter: Kafka: partitions and consumer groups
# position: 2710
# summary: Sequence numbers let a leader store each record once and in order, although a batch and an acknowledgement are lost.
# keywords: Kafka, idempotent producer, sequence number, KIP-98, enable.idempotence, max.in.flight, deduplication, retry, pipelining
# button: "Ignore sequence numbers" bug no-sequences
# digest: 57df49c4caa58895 (world 3, kafka 3)

scenario "Kafka: the idempotent producer"
protocol kafka
nodes 3
seed 1
latency 30ms
disk 2ms
set partitions 2
client c1

drop c1->n2 produce #1
drop n2->c1 produced #3
at 200ms c1 send x a
at 280ms c1 send x b
at 300ms c1 send x c
end 1200ms

at 300ms say "c1 has sent three batches, and the first one is lost." "The producer does not wait for one batch before it sends the next. It numbers them #0, #1 and #2." # point: c1 # run: this 005da005da
when out-of-order say "n2 rejects batch #1, because it has not seen #0." "The leader appends only the next sequence number, so a later record cannot overtake a lost one." # point: p0 # run: this 005da005da
when append of n2 say "c1 has retried all three, and n2 appends them in order." "A retry carries the same sequence number as the first attempt." # run: this 005da005da
at 610ms say "All three are committed, but the last ack is lost." "c1 cannot tell a lost acknowledgement from a lost batch, so it has to send #2 again." # run: this 005da005da
when deduplicate say "n2 recognises #2 and does not append it again." "The leader remembers each producer's last five batches. The log holds every record once, in the order in which it was sent." # point: p0-2 # run: this 005da005da

expect c1 in-flight 3 at 300ms
expect n2 p0-end 0 at 400ms
expect n2 p0-end 3
expect answered 3
expect no send is stored twice
