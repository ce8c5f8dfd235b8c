# chapter: Kafka: partitions and consumer groups
# position: 2700
# summary: A hash of the key chooses the partition, and each partition is a replicated log with its own leader.
# keywords: Kafka, partition, partition key, partitioner, murmur2, hash partitioning, offset, message ordering, topic, producer
# button: "Send another record" c1 send y e
# button: "Crash broker n3" crash n3
# digest: a869090d2f0e5f2f (world 3, kafka 3)

scenario "Kafka: partitioning by key"
protocol kafka
nodes 4
seed 1
latency 30ms
disk 2ms
set partitions 3
client c1

at 200ms c1 send x a
at 600ms c1 send y b
at 600ms c1 send z c
at 1s c1 send x d
end 1800ms

at 60ms say "The topic has three partitions, each with its own leader." "Every partition is a separate replicated log. Each broker leads one of them and follows the other two." # run: this a77a7cdbdd
at 260ms say "The key x hashes to p1, so c1 sends its record to n3." "The producer has looked up the leaders. It hashes the key and takes the remainder after dividing by three." # point: p1 # run: this a77a747402
when answer of c1 say "The record x:a is committed in p1 at offset 0." "An offset is a record's position in its partition. Every partition counts from 0." # point: p1-0 # run: this a77a747402
at 630ms say "The keys y and z go to two other leaders at the same time." "The partitions work in parallel, which is how a topic scales. Nothing says whether y:b or z:c came first." # run: this a77a7f7edd
at 1127ms say "The second record for x lands behind the first, in p1." "The same key always hashes to the same partition, so the records of one key stay in order." # point: p1-1 # run: this a77a7a77a7

expect n1 p0-leader n2
expect n1 p1-leader n3
expect n1 p2-leader n4
expect n4 p1-commit 2
expect answered 4
