# chapter: Write-ahead logs
# position: 3110
# summary: Writes that arrive during one sync share the next, so ten clients need only two syncs.
# keywords: group commit, batching, fsync, throughput, write-ahead log, WAL
# button: "Sync each write alone" set group-commit off
# button: "Cut the power" crash n1
# digest: 2eac791a94e58097 (world 3, wal 1)

scenario "Group commit"
protocol wal
nodes 1
latency 20ms
disk 40ms
set checkpoint-every 20
set client-timeout 1s
client c1
client c2
client c3
client c4
client c5
client c6
client c7
client c8
client c9
client c10

at 10ms c1 put a 1
at 20ms c2 put b 2
at 23ms c3 put c 3
at 26ms c4 put d 4
at 29ms c5 put e 5
at 32ms c6 put f 6
at 35ms c7 put g 7
at 38ms c8 put h 8
at 41ms c9 put i 9
at 44ms c10 put j 10
end 200ms

when append say "c1's write is logged, and the disk starts a sync." "A sync takes 40 ms here. With one sync per write, the server could commit only 25 writes per second." # point: record-1 # run: this 0034eb6b14
at 66ms say "Nine more writes have arrived during that sync." "n1 has appended them all to the log, where they wait for the next sync." # point: log # run: this 0034e0034e
at 111ms say "One sync has put all nine records on disk." "This is group commit. Ten writes took two syncs instead of ten, and each was on disk before its reply." # point: synced # run: this 0034e0034e

expect answered 10
expect n1 syncs 2
