# chapter: Write-ahead logs
# position: 3150
# summary: A checksum reveals a damaged record, and a server that skips it silently loses an acknowledged write.
# keywords: checksum, CRC, CRC-32C, bit rot, data corruption, silent corruption, write-ahead log, WAL
# button: "Refuse a corrupt log" fix
# digest: bd4f2df56d19d6df (world 3, wal 1)

scenario "A corrupt record in the middle of the log"
protocol wal with bug skip-rotten
nodes 1
latency 20ms
disk 30ms
client c1

at 10ms c1 put x 1
at 85ms tell n1 flip
at 90ms c1 put y 5
at 170ms c1 put z 3
at 260ms crash n1
at 310ms restart n1
end 400ms

at 145ms say "A bit flips on the way to the disk: y = 5 becomes y = 4." "n1 does not notice, and acknowledges the write. The record no longer matches its CRC-32C checksum." # point: record-2 # run: both 8706c3ed88 d6bac85ec1
when crash say "n1 crashes, so it will have to read its log." "Recovery verifies the checksum of every record." # run: both 8706cd0eeb d6baca5e0f
at 370ms say "n1 has skipped record 2, and carries on without y." "It has write 3 but not write 2. The store was never in this state, and nobody is warned." # point: lost-1 # run: buggy 8706c8706c
when exit say "n1 finds the bad checksum and refuses to start." "The record may hold an acknowledged write. Only a replica or a backup can bring it back." # point: record-2 # run: fixed d6bacd6bac

expect violated acknowledged writes survive
expect violated recovery restores a prefix of the log
