# chapter: Quorums and replication
# position: 1385
# summary: Followers fetch each record from the leader, which commits it once all in-sync replicas have it.
# keywords: Kafka, in-sync replicas, ISR, high-water mark, high watermark, broker, controller, replicated log, leader epoch, acks, commit
# button: "Crash a follower" crash n4
# button: "Crash the leader" crash leader
# digest: 1ba9f5c349b972e5 (world 3, kafka 3)

scenario "Kafka: in-sync replicas and the high-water mark"
protocol kafka
nodes 4
seed 1
latency 30ms
disk 2ms
client c1 at n2

at 300ms c1 append log a
at 700ms c1 append log b
at 1100ms c1 get log
end 1800ms

when leader of n2 say "The controller, n1, makes n2 the leader for epoch {term}." "The brokers n2, n3 and n4 each keep a copy of one log. All three are up to date, so they are the in-sync replicas." # point: leader # run: this 391df58b89
when append of n2 say "n2 appends record a, but does not acknowledge it yet." "The followers, n3 and n4, fetch records from the leader. Each fetch also tells the leader how much they already have." # point: n2-1 # run: this 391df30566
when commit of n2 say "Every in-sync replica has the record, so it is committed." "n2's high-water mark, which shows how far the log is committed, moves past record a. Only now does n2 acknowledge it." # point: n2-mark # run: this 391df30566
at 455ms say "The followers now learn the new high-water mark." "The leader sends it with its reply to a fetch, so a follower's high-water mark always lags behind the leader's." # point: n3-mark n4-mark # run: this 391df30566
at 1165ms say "Record b is committed too, and c1 reads both records." "Every in-sync replica has every committed record, so the controller can make any of them the next leader." # run: this 391df391df

expect n2 commit 1 at 430ms
expect n3 commit 0 at 430ms
expect n3 commit 1 at 455ms
expect n1 isr n2 n3 n4
expect n4 log 1 1
expect answered 3
expect linearizable
