# chapter: Quorums and replication
# position: 1400
# summary: Before KIP-101, two replicas could hold different records at the same offset and never notice.
# keywords: Kafka, KIP-101, log divergence, high-water mark, leader epoch, offset, page cache, power failure
# button: "Truncate by leader epoch" fix
# digest: e32e9f069250b5b3 (world 3, kafka 3)

scenario "Kafka: logs diverge without leader epochs"
protocol kafka with bug truncate-to-high-water-mark
nodes 3
seed 1
latency 30ms
disk 2ms
set flush async
client c1 at n2
client c2 at n3

at 300ms c1 append log a
at 550ms disk n3 slow by 2s
at 600ms c1 append log b
at 1100ms crash n2 n3
at 1150ms disk n3 sound
at 1200ms restart n3
at 1700ms c2 append log c
at 1900ms restart n2
at 2300ms c2 append log d
end 2700ms

when leader of n2 say "n2 is the leader, and n3 fetches its records." "As in real Kafka, a broker counts a record as stored once it is in memory, and flushes it to disk later." # run: both a4aa0bd974 49ea36e170
when disk of n3 say "n3's disk becomes slow." "n3 will still confirm the next record, b, at once, but b will stay in its memory for a long time." # run: both a4aa027f22 49ea343705
when crash say "Both brokers lose power." "n2 has records a and b on its disk. n3 has only a, because it had not yet flushed b." # run: both a4aa0c5d61 49ea306c0d
when leader of n3 say "n3 restarts first and becomes the leader without b." "Kafka accepts this loss when all replicas lose power at once. The replicas should at least agree afterwards." # run: buggy a4aa094e26
when append of n3 say "n3 appends c as record 2." "On n2's disk, record 2 is still b." # point: n3-2 # run: buggy a4aa0fc038
when restart of n2 say "n2 restarts and keeps b, which its high-water mark covers." "Without leader epochs, n2 cannot tell that its record 2 differs from the leader's. It fetches from record 3 onwards." # point: n2-2 # run: buggy a4aa097853
at 2550ms say "n2 now holds a, b, d, while n3 holds a, c, d." "Both count as in sync, so after the next failover clients would read a different log. Leader epochs detect this." # point: n2-2 n3-2 # run: buggy a4aa0a4aa0
at 1270ms say "n3 restarts without b and asks n2 where epoch 1 ends." "n2 is down, so n3 gets no answer and accepts no writes." # run: fixed 49ea356c02
when restart of n2 say "n2 restarts with both a and b on its disk." "n3 has left the in-sync replicas because it restarted, so only n2 can become the leader." # run: fixed 49ea3eabbc
at 1970ms say "n2 becomes the leader for epoch 4." "n3 will ask it where epoch 1 ends, and then fetch the record that it lost." # run: fixed 49ea3eabbc
at 2550ms say "Both replicas hold a, b, c and d." "Leader epochs tell a follower exactly where its log stops matching the leader's." # run: fixed 49ea349ea3

expect n2 log 1 1 at 1099ms
expect n3 log 1 at 1300ms
expect n2 commit 2 at 1099ms
expect n3 log 1 2 2
expect n2 log 1 1 2
expect violated same index same epoch same log
expect violated replicas agree on committed records
expect violated acknowledged writes are not lost
