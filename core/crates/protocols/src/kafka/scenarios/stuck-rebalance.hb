# chapter: Kafka: partitions and consumer groups
# position: 2790
# summary: A rebalance that never times out waits forever for a dead consumer, and the whole group stops consuming.
# keywords: Kafka, stuck rebalance, rebalance timeout, max.poll.interval.ms, JoinGroup, liveness, consumer lag, KAFKA-9752
# button: "Time out dead members" fix
# digest: 40864b8a090f6d5c (world 3, kafka 3)

scenario "Kafka: a stuck rebalance"
protocol kafka with bug join-never-times-out
nodes 3
seed 1
latency 30ms
disk 2ms
set partitions 2
set consumers 2
set rebalance-timeout 500ms
client c1

at 0s tell k2 leave
at 500ms crash k1
at 600ms tell k2 join
at 700ms c1 send x a
end 2s

when crash say "k1, the group's only member, crashes." "The coordinator has not noticed yet, so k1 still counts as a member." # run: both 92bcff4e54 fcf8b3cc24
at 630ms say "k2 asks to join, and the coordinator starts a rebalance." "The next generation forms when every member has joined again, and that includes k1." # point: group # run: both 92bcf2f849 fcf8b39fa5
at 1200ms say "The coordinator is still waiting for k1, and x:a waits too." "No member can time out during this rebalance. The healthy consumer, k2, never gets a partition." # point: group # run: buggy 92bcf92bcf
when evict say "k1 times out, so the coordinator evicts it." "Every remaining member has joined, and the rebalance can finish." # run: fixed fcf8bfcf8b
when process of k2 say "k2 owns both partitions and has processed x:a." "A dead member delays a rebalance for no longer than its timeout." # run: fixed fcf8bfcf8b

expect violated no rebalance gets stuck
