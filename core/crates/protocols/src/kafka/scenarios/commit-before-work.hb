# chapter: Kafka: partitions and consumer groups
# position: 2770
# summary: A consumer commits an offset before it has processed the record and then crashes, so the group skips that record.
# keywords: Kafka, offset commit, at-most-once, at-least-once, auto commit, lost message, consumer crash, session timeout
# button: "Commit after the work" fix
# digest: eacc308dbaf5523a (world 3, kafka 3)

scenario "Kafka: committing an offset too early"
protocol kafka with bug commit-before-work
nodes 3
seed 1
latency 30ms
disk 2ms
set consumers 2
set work 300ms
client c1

at 400ms c1 send x a
at 750ms crash k1
end 2200ms

at 605ms say "k1 fetches x:a and starts to process it." "The topic has one partition, so the other consumer, k2, stands by." # point: k1 # run: both 253f6369c8 5d1bc57e4d
at 725ms say "k1 has already committed offset 1, although it is not done." "As far as the group knows, x:a has been dealt with." # point: p0-offset # run: buggy 253f6369c8
when crash say "k1 crashes before it has finished x:a." "Its heartbeats stop, which is all that the coordinator will notice." # run: both 253f6253f6 5d1bc5d1bc
when evict say "The coordinator evicts k1, and the group rebalances." "k2 will take over p0, starting at the committed offset." # point: group # run: both 253f6253f6 5d1bc5d1bc
when process of k2 say "k2 has started at offset 0 and processed x:a." "Committing after the work means that a crash can repeat a record, but never skip one." # run: fixed 5d1bc5d1bc

expect k2 partitions p0
expect violated no record is skipped
