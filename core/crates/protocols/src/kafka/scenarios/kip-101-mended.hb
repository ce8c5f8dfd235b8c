# chapter: Quorums and replication
# position: 1395
# summary: A restarted follower truncates nothing until the leader tells it to, so a committed record survives two failures.
# keywords: Kafka, KIP-101, leader epoch, log truncation, in-sync replicas, ISR, high-water mark, OffsetsForLeaderEpoch
# button: "Truncate to the mark" bug truncate-to-high-water-mark
# digest: ed200193ed7a01f1 (world 3, kafka 3)

scenario "Kafka: leader epochs keep a committed record"
protocol kafka
nodes 3
seed 1
latency 30ms
disk 2ms
client c1 at n2

at 300ms c1 append log a
at 600ms c1 append log b
at 725ms kill n3
at 727ms restart n3
at 812ms crash n2
at 1500ms c1 get log
at 2100ms restart n2
end 2600ms

when leader of n2 say "The controller, n1, makes n2 the leader. n3 follows it." "A record is committed once both in-sync replicas have it. The high-water mark shows how far the log is committed." # run: this e5ca32291e
when answer of c1 say "Record a is committed, and n2 acknowledges it to c1." "n3 learns the new high-water mark only from the reply to its next fetch, so its own mark always lags." # run: this e5ca3ec7bf
when kill say "Record b is committed, but n3 dies before it hears that." "n3 has b on its disk, but its own high-water mark still covers only a." # point: n3-mark # run: this e5ca355bb2
at 790ms say "n3 restarts and asks n2 where epoch 1 ends." "A follower truncates only what the leader says it does not have. Until the answer comes, n3 keeps b." # point: n3-2 # run: this e5ca36dce1
when crash say "n2 crashes before it can answer." "If n3 had truncated to its own high-water mark, as Kafka once did, no running broker would have b now." # run: this e5ca32afe2
when leader of n3 say "n3 becomes the leader for epoch {term}, with a and b." "The committed record has survived both failures." # point: n3-2 # run: this e5ca32afe2
at 2225ms say "n2 is back, and learns that epoch 1 ends at record 2." "Its own log ends there too, so it has nothing to truncate. Both brokers keep a and b." # run: this e5ca3e5ca3

expect n3 log 1 1 at 724ms
expect n3 commit 1 at 724ms
expect answered 2 at 800ms
expect leader n3 at 1400ms
expect n3 log 1 1 at 1400ms
expect answered 3
expect linearizable
