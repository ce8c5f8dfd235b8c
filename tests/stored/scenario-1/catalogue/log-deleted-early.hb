# chapter: Write-ahead logs
# position: 3140
# summary: If the log is deleted before the new table is on disk, a crash in between loses both.
# keywords: checkpoint, log truncation, flush, write ordering, write-ahead log, WAL
# digest: b47fe7a10028593b (world 3, wal 1)

scenario "Deleting the log before the checkpoint is on disk"
protocol wal with bug compact-before-flush
nodes 1
latency 20ms
disk 30ms
client c1

at 0s disk n1 tears
at 10ms c1 put x 1
at 90ms c1 put y 2
at 180ms tell n1 checkpoint
at 200ms crash n1
at 250ms restart n1
end 380ms

at 170ms say "n1 has acknowledged two writes, and both are in its log." "The table is still empty, so the log is the only copy on disk." # run: both 0870895551 61dc5885ac
when trim say "n1 starts a checkpoint, and deletes the log at once." "The new table is not synced yet, so for a moment neither write is on disk." # run: buggy 0870841257
when checkpoint say "n1 starts a checkpoint, and keeps the log for now." "It will delete the log only when the new table is on disk." # run: fixed 61dc58a19b
when crash say "The power fails while the table is half written." "Recovery cannot use a torn table, so everything depends on the log." # run: both 08708aba06 61dc52d5dc
when recovered say "n1 discards the torn table and replays both records." "The old copy stayed until the new one was safe, so nothing is lost." # run: fixed 61dc561dc5

expect violated acknowledged writes survive
