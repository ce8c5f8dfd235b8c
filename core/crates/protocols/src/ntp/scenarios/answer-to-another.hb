# chapter: Physical clocks
# position: 390
# summary: A host must match each reply to its poll, or a late reply produces a false offset.
# keywords: NTP, origin timestamp, delayed reply, stale reply, bogus packet
# button: "Match replies to polls" fix
# digest: 09aff23240a62752 (world 3, ntp 2)

scenario "NTP: a reply to an earlier poll"
protocol ntp with bug any-origin
nodes 2
seed 1
latency 20ms
set poll 100ms
set slew-rate 500000

delay n1->n2 stamps #1 by 90ms
end 239ms

at 125ms say "n1's reply to the first poll is delayed by 90 ms." "n2's clock is right. n2 will send its second poll before this reply arrives." # run: both 1b1161b116 5c7735c773
when slew of n2 say "n2 takes the late reply for the answer to its second poll." "It mixes timestamps from two exchanges, computes an offset of -95 ms, and slews a correct clock." # point: offset # run: buggy 1b1161b116
when bogus of n2 say "The late reply arrives, and n2 discards it." "Each reply repeats its poll's timestamp t1, and this one does not match the latest poll." # run: fixed 5c7735c773

expect n2 offset -95ms at 235ms
expect violated offset error is at most half the delay
