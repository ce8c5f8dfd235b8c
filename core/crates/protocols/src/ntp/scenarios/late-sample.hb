# chapter: Physical clocks
# position: 370
# summary: A host that trusts every sample lets one slow reply pull its clock away from the right time.
# keywords: NTP, clock filter, round-trip delay, jitter, queueing delay
# button: "Use the clock filter" fix
# digest: a12b41786b1eb8ef (world 3, ntp 2)

scenario "NTP without the clock filter"
protocol ntp with bug no-filter
nodes 2
seed 1
latency 20ms
set poll 150ms
set slew-rate 500000

delay n1->n2 stamps #2 by 60ms
end 480ms

when sample of n2 say "n2's first sample shows that its clock is right." "The round trip took 40 ms, so this sample is wrong by at most 20 ms." # run: both b6b3eb6b3e 1c57c1c57c
when slew of n2 say "A reply is 60 ms late, and n2 sees a false 30 ms offset." "This round trip took 100 ms, so the sample is less accurate than the first. Without the filter, n2 follows it anyway." # point: delay offset # run: buggy b6b3eb6b3e
when pass-over of n2 say "The second reply is 60 ms late, so n2 ignores that sample." "NTP trusts the sample with the shortest round trip, which has the smallest possible error." # run: fixed 1c57c1c57c

expect n2 offset 0s at 200ms
expect n2 delay 40ms at 200ms
expect n2 offset -30ms at 410ms
expect n2 delay 100ms at 410ms
expect n2 correction slew -30ms at 410ms
expect violated clocks agree once synchronised
