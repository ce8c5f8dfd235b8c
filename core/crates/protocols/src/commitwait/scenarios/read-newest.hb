# chapter: Clock uncertainty
# position: 580
# summary: A snapshot is consistent only if every server returns the version at the requested timestamp.
# keywords: MVCC, multi-version concurrency control, snapshot read, read skew, consistent snapshot
# button: "Read as of the timestamp" fix
# digest: 5c4b8922b3bca9b2 (world 3, commit-wait 1)

scenario "A snapshot read that returns the newest value"
protocol commit-wait with bug read-newest
nodes 3
seed 1
latency 500us
disk 100us
set uncertainty 4ms
client c1
client c2

at 1ms c2 snapshot x y
at 6ms c1 put x 1
end 17ms

when choose of c2 say "c2 reads x and y at the timestamp 5 ms." "The servers wait until that time has certainly passed." # run: both a44e83619e b983e8ca70
when stamp of n1 say "Meanwhile, c1 writes x=1 with the timestamp 10.5 ms." "This write is later than the snapshot, so c2 must not see it." # point: x=1 # run: both a44e8a44e8 b983eb983e
when serve of n1 say "n1 ignores the read's timestamp and returns its newest x." "If each server returns whatever it has at that moment, the values come from different points in time." # run: buggy a44e8a44e8
when answer of c2 say "c2 sees x=1, which did not exist at 5 ms." "That write has not even finished its commit wait." # point: c2-read # run: buggy a44e8a44e8
when serve of n1 say "n1 returns the version that was current at 5 ms." "c1's write has a later timestamp, so this read ignores it." # run: fixed b983eb983e
when answer of c2 say "c2 finds no value for x or y." "That is the correct snapshot at 5 ms." # run: fixed b983eb983e

expect c2 stamp 5.000ms
expect c2 x 1
expect c1 stamp 10.500ms
expect violated a snapshot is exact
