# chapter: Write-ahead logs
# position: 3160
# summary: Recovery can crash too, so it must leave the log in place until a new checkpoint is on disk.
# keywords: crash during recovery, idempotent recovery, redo, replay, write-ahead log, WAL
# button: "Keep the log in recovery" fix
# button: "Skip the second crash" remove at 260ms crash; remove at 300ms restart
# digest: cd91b62227984c8d (world 3, wal 1)

scenario "A crash during recovery"
protocol wal with bug delete-on-read
nodes 1
latency 20ms
disk 20ms
set replay-time 40ms
client c1

at 10ms c1 put x 1
at 80ms c1 put y 2
at 160ms crash n1
at 200ms restart n1
at 260ms crash n1
at 300ms restart n1
end 440ms

when crash say "n1 crashes with two acknowledged writes in its log." "Its memory is lost, and it has no checkpoint yet." # point: log # run: both a8f4f9db4c 2c8d29aed0
when recover say "n1 restarts, reads the log, and deletes it." "Until recovery writes a checkpoint, both writes exist only in memory." # point: log # run: buggy a8f4faa649
when recover say "n1 restarts and reads the log, which stays on disk." "Replay changes only memory, so it can be repeated any number of times." # point: log # run: fixed 2c8d27efc3
at 261ms say "n1 crashes again, after replaying only one record." "The next recovery has to start over from whatever is on disk." # point: log # run: both a8f4fa79f2 2c8d2e70eb
when recovered say "The second recovery replays both records." "Recovery is idempotent: the interrupted attempt has changed nothing." # run: fixed 2c8d22c8d2

expect violated acknowledged writes survive
expect violated a crash in recovery changes nothing
