# chapter: Kafka: partitions and consumer groups
# position: 2720
# summary: A leader that ignores sequence numbers cannot tell a retry from a new record, and stores it twice.
# keywords: Kafka, duplicate record, idempotent producer, sequence number, at-least-once, lost acknowledgement, KIP-98
# button: "Check sequence numbers" fix
# digest: b515037d3e2e579d (world 3, kafka 3)

scenario "Kafka: a retry duplicates a record"
protocol kafka with bug no-sequences
nodes 3
seed 1
latency 30ms
disk 2ms
set partitions 2
client c1

drop n2->c1 produced #1
at 200ms c1 send x a
end 900ms

at 360ms say "n2 has committed x:a, but its acknowledgement is lost." "The record is safely in the log. The producer, c1, has no way of knowing that." # point: p0-0 # run: both 8c7868c786 78bf678bf6
when resend say "c1 times out and sends the batch again." "Giving up could lose the record, so a producer retries." # run: both 8c7868c786 78bf678bf6
at 480ms say "n2 ignores the sequence number and appends x:a again." "Consumers will read the record twice. Kafka worked this way before version 0.11." # point: p0-1 # run: buggy 8c7868c786
when deduplicate say "n2 has seen sequence number 0, so it only acknowledges it." "The retry is harmless. This is what makes the producer idempotent." # run: fixed 78bf678bf6

expect answered 1
expect violated no send is stored twice
