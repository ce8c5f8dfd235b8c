# chapter: Quorums and replication
# position: 1387
# summary: A former leader asks where its epoch ends in the new leader's log, and truncates the record that was never committed.
# keywords: Kafka, leader epoch, log truncation, KIP-101, OffsetsForLeaderEpoch, log divergence, failover, uncommitted record
# button: "Truncate to the mark" bug truncate-to-high-water-mark
# digest: f40859e7b2c0bd15 (world 3, kafka 3)

scenario "Kafka: truncating by leader epoch"
protocol kafka
nodes 3
seed 1
latency 30ms
disk 2ms
set client-tries 1
client c1 at n2
client c2 at n3

drop n2->n3 records #2
at 300ms c1 append log a
at 600ms c1 append log b
at 700ms crash n2
at 1100ms c2 append log c
at 1400ms restart n2
end 2s

when leader of n2 say "The controller, n1, makes n2 the leader for epoch {term}." "Each new leader gets a higher leader epoch and stamps it on the records that it appends. Colour shows the epoch." # run: this 8413c467e2
when answer of c1 say "Record a is on both brokers, and is committed." "It is record 1 of the log, and it belongs to epoch 1." # run: this 8413cf90ca
at 665ms say "n2 appends record b, but the copy for n3 is lost." "Record b is beyond the high-water mark: it is not committed, and c1 gets no acknowledgement." # point: n2-2 # run: this 8413cf4316
when crash say "n2 crashes, with b on its disk." "The controller will notice that n2's heartbeats have stopped, and choose another in-sync replica." # run: this 8413c2067f
when append of n3 say "n3 is now the leader for epoch {term}, and appends c." "The logs have diverged. Record 2 is b from epoch 1 on n2, but c from epoch 2 on n3." # point: n2-2 n3-2 # run: this 8413c56d6d
when restart say "n2 restarts, and must make its log match the leader's." "Both logs have two records, so their lengths reveal nothing. But n2 knows that its last record is from epoch 1." # run: this 8413c8413c
at 1465ms say "n2 asks n3 where epoch 1 ends in n3's log." ask "What will n2 remove from its own log when it gets the answer?" "Nothing" "Only b" "Both a and b" # run: this 8413c8413c
when truncate of n2 say "Epoch 1 ends at record 1, so n2 truncates b." "Only one leader wrote in epoch 1, so the logs match up to that point. Dropping b is safe, as it was never committed." bears out "Only b" # point: n2-discarded-2 # run: this 8413c8413c
when isr of n3 say "n2 has fetched c and is an in-sync replica again." "Both logs now hold a and c. The leader epoch told n2 exactly where they had diverged." # point: isr # run: this 8413c8413c

expect n2 log 1 1 at 699ms
expect n3 log 1 2 at 1399ms
expect n2 log 1 at 1530ms
expect n2 log 1 2
expect n1 isr n2 n3
expect acknowledged writes are not lost
expect linearizable
