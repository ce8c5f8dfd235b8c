# chapter: Quorums and replication
# position: 1390
# summary: Before KIP-101, a restarted follower truncated its log to its high-water mark, which could lose a committed record.
# keywords: Kafka, KIP-101, data loss, high-water mark, high watermark, log truncation, in-sync replicas, ISR, leader epoch
# button: "Truncate by leader epoch" fix
# digest: e73e7d359bd7df2b (world 3, kafka 3)

scenario "Kafka: where should a follower truncate?"
protocol kafka with bug truncate-to-high-water-mark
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

when leader of n2 say "The controller, n1, makes n2 the leader. n3 follows it." "A record is committed once both in-sync replicas have it. The high-water mark shows how far the log is committed." # run: both eae6bbb3dd e5ca32291e
when answer of c1 say "Record a is committed, and n2 acknowledges it to c1." "n3 learns the new high-water mark only from the reply to its next fetch, so its own mark always lags." # run: both eae6bb3acf e5ca3ec7bf
when kill say "Record b is committed, but n3 dies before it hears that." "n3 has b on its disk, but its own high-water mark still covers only a." # point: n3-mark # run: both eae6b80642 e5ca355bb2
when truncate of n3 say "n3 restarts and truncates b, which is beyond its mark." "Kafka did this before it had leader epochs. n3 assumes that it can fetch b again from the leader." # point: n3-discarded-2 # run: buggy eae6b0ffb3
when crash say "n2 crashes before n3 has fetched b again." "The only remaining copy of b is on a broker that is down." # point: n2-2 # run: buggy eae6b0cb98
when leader of n3 say "n3 still counts as in sync, and becomes leader without b." "Record b was acknowledged and was on two disks. It is lost although neither disk failed." # run: buggy eae6b0cb98
when truncate of n2 say "n2 restarts and truncates b as well." "The last copy is gone. A follower's high-water mark lags, so it is the wrong place to truncate." # point: n2-discarded-2 # run: buggy eae6beae6b
at 790ms say "n3 restarts and asks n2 where epoch 1 ends." "With leader epochs, a follower truncates only what the leader says it does not have. Until then n3 keeps b." # run: fixed e5ca36dce1
when crash say "n2 crashes before it can answer." "n3 has truncated nothing, so it still has b." # run: fixed e5ca32afe2
when leader of n3 say "n3 becomes the leader, with both a and b in its log." "A leader never truncates its own log, so b is safe." # run: fixed e5ca32afe2
at 1810ms say "c1 reads both a and b." "No acknowledged record was lost." # run: fixed e5ca3b6692

expect n3 log 1 1 at 724ms
expect n3 commit 1 at 724ms
expect n2 commit 2 at 724ms
expect answered 2 at 800ms
expect leader n3 at 1400ms
expect n3 log 1 at 1400ms
expect n2 log 1
expect violated acknowledged writes are not lost
expect violated linearizable
