# chapter: Clock uncertainty
# position: 570
# summary: A read at a timestamp must wait until no write can get an earlier one.
# keywords: safe time, snapshot read, Spanner, MVCC, repeatable read
# button: "Wait for the safe time" fix
# digest: 086b456d24876eea (world 3, commit-wait 1)

scenario "Reading before the safe time"
protocol commit-wait with bug read-before-safe
nodes 3
seed 1
latency 500us
disk 100us
set uncertainty 4ms
client c1
client c2

at 0s step c2 by 4ms
at 1ms c2 snapshot x y
at 3ms c1 put x 1
end 13ms

when step say "c2's clock is 4 ms fast." "That is just within the uncertainty bound." # run: both 164afe5fad 296d007ec5
when choose of c2 say "c2 reads x and y at the timestamp 9 ms." "That is the upper end of c2's interval. The true time is only 1 ms." # point: c2-read # run: both 164af2349e 296d0912e6
when serve of n1 say "n1 answers at once, although that time is in the future." "n1 cannot know yet what will be written before then." # run: buggy 164af2349e
when answer of c2 say "c2 is told that x has no value at 9 ms." "Every other read at this timestamp must now give the same result." # run: buggy 164af2349e
when stamp of n1 say "c1 writes x, and gets the earlier timestamp 7.5 ms." "A second read at 9 ms would now find x=1. The snapshot has changed after it was read." # point: x=1 c2-read # run: buggy 164af164af
when hold of n1 say "n1 makes the read wait." "A write could still get a timestamp below 9 ms." # run: fixed 296d0912e6
when stamp of n1 say "c1 writes x, and gets the earlier timestamp 7.5 ms." "n1 has not answered c2 yet, so the read can still include this write." # point: x=1 c2-read # run: fixed 296d0296d0

expect c2 took 1.000ms
expect c2 x nothing
expect c1 stamp 7.500ms
expect violated a snapshot is exact
expect violated timestamps follow real time
