# chapter: Write-ahead logs
# position: 1325
# summary: A server logs each write before it replies, and recovers from a power cut by replaying the log on top of its last checkpoint.
# keywords: write-ahead log, WAL, redo log, commit log, durability, checkpoint, crash recovery, fsync, memtable, log sequence number
# button: "Cut the power" crash n1
# button: "Run it without a log" bug no-log
# button: "Write a checkpoint" tell n1 checkpoint
# digest: 812e4ed9eb447184 (world 3, wal 1)

scenario "Write-ahead logging"
protocol wal
nodes 1
latency 20ms
disk 30ms
set replay-time 40ms
client c1

at 10ms c1 put x 1
at 90ms c1 put y 2
at 170ms tell n1 checkpoint
at 220ms c1 put x 3
at 310ms crash n1
at 360ms restart n1
at 440ms c1 get x
end 600ms

when append say "n1 appends x = 1 to its log, and does not reply yet." "The record is dashed because it is not on disk. A power cut could still erase it." # point: record-1 # run: this 55c9e7914b
when apply say "The record is on disk, so n1 updates memory and replies." "The log is always written ahead of everything else. From now on, this write survives a crash." # point: record-1 # run: this 55c9e7914b
when checkpoint say "After two writes, n1 copies its memory to the table." "This is a checkpoint. Without checkpoints, the log would grow forever and recovery would take longer and longer." # point: table # run: this 55c9ea62ac
when trim say "The table is on disk, so n1 deletes the log." "Both records are covered by the table, so recovery no longer needs them." # point: log # run: this 55c9ea62ac
when crash say "n1 acknowledges x = 3, and then loses power." "Its memory is gone, and the table still says x = 1. Only the log has the newest write." # point: record-3 # run: this 55c9eddb40
when recover say "n1 restarts and loads the table into memory." "The table covers the log up to record {index}, so recovery has to replay only what came after it." # point: memory # run: this 55c9e0dc08
when recovered say "n1 replays record 3, and x is 3 again." "Every acknowledged write has survived. n1 writes a new checkpoint and handles requests again." # point: memory # run: this 55c9e0dc08

expect n1 x 3
expect n1 y 2
expect answered 4
expect acknowledged writes survive
