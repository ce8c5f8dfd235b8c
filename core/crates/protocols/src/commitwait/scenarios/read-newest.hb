# chapter: Clock uncertainty
# position: 580
# summary: Why servers keep old versions: what is newest here and there was never so at one time.
# keywords: MVCC, snapshot read, read skew, consistent snapshot
# digest: 5c4b8922b3bca9b2 (world 3, commit-wait 1)

scenario "The newest of each"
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

when choose of c2 say "c2 reads x and y as of {index} µs." # run: both a44e83619e b983e8ca70
when stamp of n1 say "While it waits, c1 writes x with the timestamp {index} µs." # run: both a44e8a44e8 b983eb983e
when serve of n1 say "c2's time is over for sure. n1 answers with the newest that it has." "Each server answers when it can, and with what it happens to have by then: no two of the same moment." # run: buggy a44e8a44e8
when answer of c2 say "c2: {value}" "That x is 5.5 ms younger than what was asked for, and not even done." # run: buggy a44e8a44e8
when serve of n1 say "n1 answers with the version that was current at 5000 µs." "c1's write has a later timestamp, so this read ignores it." # run: fixed b983eb983e
when answer of c2 say "c2 finds no value for x or y, which is correct for 5000 µs." # run: fixed b983eb983e

expect c2 stamp 5.000ms
expect c2 x 1
expect c1 stamp 10.500ms
expect violated a snapshot is exact
