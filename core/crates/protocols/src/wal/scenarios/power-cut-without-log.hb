# chapter: Write-ahead logs
# position: 3100
# summary: Without a log, a power cut loses every write since the last checkpoint.
# keywords: write-ahead log, WAL, durability, data loss, power failure, checkpoint, in-memory store
# button: "Log every write" fix
# digest: 2eba9b4998a84a64 (world 3, wal 1)

scenario "A power cut without a write-ahead log"
protocol wal with bug no-log
nodes 1
latency 20ms
disk 30ms
client c1

at 10ms c1 put x 1
at 90ms tell n1 checkpoint
at 140ms c1 put y 2
at 240ms crash n1
at 290ms restart n1
end 400ms

when checkpoint say "n1 writes x = 1 to its table on disk." "Rewriting the table is expensive, so a server does it only now and then." # point: table # run: both 118acd549b 22852cc49d
at 215ms say "n1 has acknowledged y = 2, which is only in memory." "The reply was fast because n1 did not wait for the disk." # point: memory # run: buggy 118ac034fc
when crash say "n1 loses power, and with it the only copy of y." "Recovery will find nothing but the table, which was written before y." # point: memory # run: buggy 118acac4f2
at 215ms say "n1 has logged y = 2 and then acknowledged it." "The reply had to wait for one sync." # run: fixed 2285245c84
when recovered say "n1 restarts after a power cut and replays y = 2." "The table did not have this write yet, but the log did." # run: fixed 2285222852

expect violated acknowledged writes survive
