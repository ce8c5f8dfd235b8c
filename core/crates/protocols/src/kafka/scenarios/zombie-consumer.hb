# chapter: Kafka: partitions and consumer groups
# position: 2780
# summary: A paused consumer wakes up after it has lost its partition, and its stale commit moves the offset backwards.
# keywords: Kafka, zombie consumer, generation, fencing, ILLEGAL_GENERATION, process pause, offset commit, duplicate processing, rebalance
# button: "Check the generation" fix
# digest: 19b58dd033b1aa6e (world 3, kafka 3)

scenario "Kafka: a zombie consumer"
protocol kafka with bug no-generation
nodes 3
seed 1
latency 30ms
disk 2ms
set consumers 2
set work 100ms
client c1

at 400ms c1 send x a
at 620ms pause k1
at 700ms c1 send x b
at 700ms c1 send x c
at 2s resume k1
end 2800ms

when assign of k2 say "k1 and k2 have joined the group, and k1 owns p0." "The topic has one partition, so k2 stands by." # run: both 7a89426878 5f67b9c690
when pause say "k1 pauses while it is working on x:a." "It owns p0 in generation 1. A long garbage collection stops its heartbeats too." # point: k1 # run: both 7a89449203 5f67be7e59
at 1280ms say "k1 has been evicted, and k2 owns p0 in generation 2." "Nothing was committed, so k2 starts at offset 0." # run: both 7a8942bcb8 5f67b7df2f
at 1775ms say "k2 has processed all three records and committed offset 3." "k1 still believes that it owns p0. It is a zombie." # point: p0-offset # run: both 7a8942bcb8 5f67b7df2f
when process of k1 say "k1 wakes up, finishes x:a and commits offset 1." "x:a has now been processed twice, which Kafka cannot prevent. The commit carries k1's old generation." # point: k1 # run: both 7a8947a894 5f67b5f67b
at 2662ms say "After the next rebalance, x:b and x:c are processed again." "The coordinator accepted the stale commit, and so the group forgot k2's progress." # run: buggy 7a8947a894
when fence say "The coordinator rejects the commit from generation 1." "The generation works as a fencing token. The offset stays at 3, and k1 has to join again." # run: fixed 5f67b5f67b

expect k2 processed 3
expect violated committed offsets never go back
