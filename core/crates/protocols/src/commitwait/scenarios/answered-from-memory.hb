# chapter: Clock uncertainty
# position: 600
# summary: A write must wait for the disk as well as for the clock before it is acknowledged.
# keywords: durability, fsync, commit wait, crash recovery, power failure
# button: "Sync before replying" fix
# digest: 64fc96dd3280eefe (world 3, commit-wait 1)

scenario "Commit wait without a disk sync"
protocol commit-wait with bug answer-before-sync
nodes 1
seed 1
latency 500us
disk 20ms
set uncertainty 4ms
client c1
client c2

at 1ms c1 put x 1
at 12ms crash n1
at 13ms restart n1
at 14ms c2 get x
end 25ms

when stamp say "c1's write gets the timestamp 5.5 ms." "n1's disk is slow: a sync takes 20 ms, which is longer than the commit wait." # run: both 49bce49107 2dc6924a2e
when commit say "The commit wait ends, and n1 acknowledges the write." "The write is still only in memory." # point: x=1 # run: buggy 49bce49107
when crash say "n1 loses power before the sync finishes." "c1 has been told that its write is done." # run: buggy 49bce4798c
when answer of c2 say "c2 finds no value for x." "An acknowledged write has been lost, which violates durability." # point: c2-read # run: buggy 49bce49bce
when commit say "The commit wait ends, but n1 still waits for its disk." "The reply leaves only when both waits are over." # point: x=1 # run: fixed 2dc6924a2e
when crash say "n1 loses power, and the write is lost." "c1 was never told that it was done." # run: fixed 2dc69a5363
when answer of c2 say "c2 finds no value for x." "That is allowed: a write that was never acknowledged may be lost." # point: c2-read # run: fixed 2dc692dc69

expect c2 x nothing
expect violated acknowledged writes survive
