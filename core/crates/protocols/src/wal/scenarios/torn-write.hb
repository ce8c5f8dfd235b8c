# chapter: Write-ahead logs
# position: 3120
# summary: Recovery discards a half-written record, which is safe because its write was never acknowledged.
# keywords: torn write, partial write, checksum, crash recovery, write-ahead log, WAL
# button: "Reply before the sync" bug answer-before-sync
# button: "Crash n1 again" crash n1
# digest: b45b7372118927b5 (world 3, wal 1)

scenario "A torn write at the end of the log"
protocol wal
nodes 1
latency 20ms
disk 30ms
client c1

at 0s disk n1 tears
at 10ms c1 put x 1
at 100ms c1 put y 2
at 135ms crash n1
at 200ms restart n1
end 480ms

when crash say "The power fails while record 2 is being written." "Only part of the record reaches the disk. This is a torn write." # point: record-2 # run: this 55e340b30b
when torn say "n1 restarts and discards the torn record." "Its sync never finished, so n1 never acknowledged y = 2. No promise is broken." # point: record-2 # run: this 55e3455e34
at 405ms say "c1 has timed out and retried, and y = 2 is now on disk." "A client that gets no reply cannot know whether its write survived, so it has to ask again." # point: record-2 # run: this 55e3455e34

expect n1 applied 1 at 300ms
expect n1 y 2
expect answered 2
