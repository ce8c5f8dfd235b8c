# chapter: Kafka: partitions and consumer groups
# position: 2750
# summary: Two consumers share three partitions, and record their progress by committing offsets.
# keywords: Kafka, consumer group, group coordinator, committed offset, generation, partition assignment, range assignor, consumer lag
# button: "Crash consumer k1" crash k1
# button: "Add a third consumer" set consumers 3
# digest: ac67543997ad0466 (world 3, kafka 3)

scenario "Kafka: a consumer group"
protocol kafka
nodes 3
seed 1
latency 30ms
disk 2ms
set partitions 3
set consumers 2
set work 100ms
client c1

at 500ms c1 send x a
at 900ms c1 send y b
at 900ms c1 send z c
at 1400ms c1 send x d
end 2500ms

when generation say "k1 and k2 have joined the group, which forms generation 1." "The broker n3 is the group's coordinator. It tracks the members, and asks k1 to divide the partitions among them." # point: group # run: this 925bf8ea6b
when assign of k2 say "k1 gets p0 and p1, and k2 gets p2." "Each partition has one owner in the group, so its records are processed in order." # run: this 925bf8ea6b
when process of k1 say "k1 has fetched x:a from p1 and processed it." "Reading does not remove a record from the log. The group only has to remember how far it has got." # point: p1-0 # run: this 925bf762ca
at 875ms say "k1 has committed offset 1 for p1, the next record to read." "The coordinator stores the offset in a replicated log. If k1 fails, the next owner of p1 starts at that offset." # point: p1-offset # run: this 925bf762ca
when process of k2 say "k1 and k2 have processed y:b and z:c in parallel." "More consumers mean more throughput, up to one consumer for each partition." # run: this 925bfdbb4f

expect k1 partitions p0 p1
expect k2 partitions p2
expect k1 processed 3
expect n3 p1-offset 2
expect n3 generation 1
