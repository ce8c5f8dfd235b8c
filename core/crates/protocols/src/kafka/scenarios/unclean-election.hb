# chapter: Quorums and replication
# position: 1402
# summary: When no in-sync replica is up, electing an out-of-sync broker restores service but loses committed records.
# keywords: Kafka, unclean leader election, in-sync replicas, ISR, min.insync.replicas, data loss, availability
# button: "Forbid unclean elections" set unclean off
# button: "Require two in sync" set min-insync 2
# digest: aec9d839f747fb45 (world 3, kafka 3)

scenario "Kafka: an unclean leader election"
protocol kafka
nodes 3
seed 1
latency 30ms
disk 2ms
set unclean on
client c1 at n2

at 100ms c1 append log a
at 400ms crash n3
at 800ms c1 append log b
at 1s crash n2
at 1100ms restart n3
at 1600ms restart n2
end 2s

when answer of c1 say "The leader, n2, commits record a, which n3 also has." "Both brokers are in-sync replicas, so either could lead without losing a record." # run: this 516043388f
when isr say "n3 has crashed, so n2 is the only in-sync replica." "Waiting for all in-sync replicas now means waiting for one broker. The parameter min-insync can forbid that." # point: isr # run: this 51604e2858
at 870ms say "n2 commits record b by itself and acknowledges it." "The record is committed, but it is on only one disk." # point: n2-2 # run: this 51604d7f15
when restart of n3 say "n2 has crashed, and n3 restarts without b." "No in-sync replica is up. The controller can either wait for n2 or elect a broker that is out of sync." # run: this 51604a7980
when leader of n3 say "The controller makes n3 the leader anyway." "This is an unclean leader election. The log accepts writes again, but it lacks a committed record." # point: leader # run: this 51604a7980
when truncate of n2 say "n2 restarts and truncates b to match the new leader." "The record is gone for good. With unclean elections off, the log would have been unavailable until now, but complete." # point: n2-discarded-2 # run: this 5160451604

expect n1 isr n2 at 800ms
expect answered 2 at 870ms
expect leader n3
expect n2 end 1
expect violated acknowledged writes are not lost
