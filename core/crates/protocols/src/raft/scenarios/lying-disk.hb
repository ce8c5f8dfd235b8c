# chapter: Raft
# position: 1050
# summary: If a disk reports data as synced while it is still in a cache, a power failure can erase a committed write.
# keywords: Raft, fsync, write cache, durability, power failure
# digest: c6adc40eab8483bf (world 3, raft 2)

scenario "Raft: a disk that ignores fsync"
protocol raft
nodes 3
seed 4
latency 20ms..40ms
client c1 at n1

at 50ms timeout n1
at 300ms partition n1 n2 | n3
at 350ms disk n2 lies
at 400ms c1 put x 1
at 700ms crash n1 n2
at 850ms restart n2
at 900ms heal
at 950ms timeout n3
end 1500ms

when partition say "A partition cuts n3 off." "n1 and n2 are a majority, so they carry on without it." # run: this 5e002c8b2b
when disk say "{node}'s disk starts to report syncs that it has not done." "The data stays in a volatile cache. Some drives and some virtual machine hosts behave like this." # point: {node} # run: this 5e002cbe88
when answer say "c1 is told that its write succeeded." "Two disks reported that they had stored it, but only n1's really has." # run: this 5e00207d2d
when crash of n2 say "n1 and n2 lose power, and n2's disk cache is erased." "n2 no longer has the entry that it acknowledged." # point: n1 n2 # run: this 5e002bb6e1
when leader of n3 say "{node} wins term {term} with n2's vote, and neither has the write." "Raft is only as durable as the disks underneath it." # point: {node} # run: this 5e0025e002

expect answered 1 at 600ms
expect n2 log 1 at 690ms
expect leader n3 at 1200ms
expect violated acknowledged writes are on disk
expect violated committed entries survive
