# chapter: Kafka: partitions and consumer groups
# position: 2740
# summary: A new partition changes where a key belongs, so its newest record is processed before older ones.
# keywords: Kafka, adding partitions, repartitioning, partition count, hash mod n, message ordering, partition key
# button: "Keep one partition" remove at 700ms tell
# digest: ccbba77651d4ec70 (world 3, kafka 3)

scenario "Kafka: adding a partition"
protocol kafka
nodes 3
seed 1
latency 30ms
disk 2ms
set resizable on
set consumers 2
set work 300ms
client c1

at 400ms c1 send u a
at 580ms c1 send u b
at 580ms c1 send u c
at 700ms tell n1 add-partition
at 900ms c1 send u d
end 2500ms

at 610ms say "All records for the key u go to the only partition, p0." "One consumer, k1, works through them in order. It is slow, and k2 has no partition to read." # point: p0 # run: this bd8488f706
at 700ms say "An operator adds a second partition, so that k2 can help." "The existing records stay in p0, but keys are now hashed over two partitions." # run: this bd848e1735
at 930ms say "The key u now hashes to p1, so u:d is appended there." "The older records u:b and u:c are still waiting in p0." # point: p1 # run: this bd848bd848
at 1500ms say "After a rebalance, k1 reads p0 while k2 reads p1." "Two consumers now work on the same key at once. Kafka orders records only within a partition." # point: k1 k2 # run: this bd848bd848

expect k1 partitions p0
expect k2 partitions p1
expect violated records with one key stay in order
