# chapter: Kafka: partitions and consumer groups
# position: 2760
# summary: A second consumer joins, the group pauses to rebalance, and the newcomer resumes a partition at its committed offset.
# keywords: Kafka, rebalance, eager rebalancing, JoinGroup, SyncGroup, generation, consumer group, stop the world, group leader
# button: "Let k2 leave again" tell k2 leave
# button: "Crash consumer k1" crash k1
# digest: 119b03f69312ba23 (world 3, kafka 3)

scenario "Kafka: rebalancing when a consumer joins"
protocol kafka
nodes 3
seed 1
latency 30ms
disk 2ms
set partitions 3
set consumers 2
set work 100ms
client c1

at 0s tell k2 leave
at 400ms c1 send z a
at 900ms tell k2 join
at 1s c1 send z b
end 1800ms

when assign of k1 say "k1 is the only member, so it owns all three partitions." "The second consumer, k2, has not joined the group yet." # run: this aef73c122a
at 800ms say "k1 has processed z:a and committed offset 1 for p2." "The committed offset belongs to the group, not to k1." # point: p2-offset # run: this aef73280c0
at 930ms say "k2 asks to join, so the coordinator starts a rebalance." "k1 hears of it in the response to its next heartbeat. It must give up all its partitions and join again." # point: group # run: this aef73cc8f9
at 1100ms say "Generation 2 has formed, but nobody owns a partition yet." "The coordinator first stores the new assignment. The record z:b has to wait, because the whole group has stopped." # run: this aef73aef73
when assign of k2 say "k2 takes over p2 at the committed offset, 1." "It continues exactly where k1 stopped, so no record is skipped or repeated." # point: k2 p2-offset # run: this aef73aef73

expect k1 partitions p0 p1 p2 at 900ms
expect k1 partitions none at 1100ms
expect k2 partitions p2
expect k1 processed 1
expect k2 processed 1
expect n3 p2-offset 2
