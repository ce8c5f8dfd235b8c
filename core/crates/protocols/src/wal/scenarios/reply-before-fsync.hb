# chapter: Write-ahead logs
# position: 3130
# summary: A server that replies before the sync can lose an acknowledged write in a power cut.
# keywords: fsync, durability, asynchronous commit, page cache, write-ahead log, WAL
# button: "Sync before replying" fix
# digest: ac6aaef295b6fa1f (world 3, wal 1)

scenario "Replying before the log is synced"
protocol wal with bug answer-before-sync
nodes 1
latency 20ms
disk 60ms
client c1

at 0s disk n1 tears
at 10ms c1 put x 1
at 70ms crash n1
at 120ms restart n1
end 400ms

when append say "n1 appends x = 1 to its log, and starts a sync." "Until the sync ends, the record is only in the operating system's cache." # point: record-1 # run: both 9a10ce98b2 d817126498
when answer say "c1 already has its reply, but the sync is still running." "c1 now believes that its write is safe." # point: record-1 # run: buggy 9a10ce98b2
when crash say "The power fails before the sync ends." "The record is torn, so recovery will have to discard it." # point: record-1 # run: both 9a10c9d164 d8171ce529
when answer say "c1 retries, and gets its reply after the sync." "The first attempt was lost, but n1 had never acknowledged it." # run: fixed d8171d8171

expect violated acknowledged writes survive
