# chapter: Physical clocks
# position: 380
# summary: A host that ignores when its poll arrived mistakes the source's processing time for network delay.
# keywords: NTP, processing delay, clock offset, receive timestamp, transmit timestamp
# button: "Use all four timestamps" fix
# digest: fda5d8aa2742dae7 (world 3, ntp 2)

scenario "NTP with only three timestamps"
protocol ntp with bug ignore-processing
nodes 2
seed 1
latency 20ms
set poll 200ms
set processing 60ms
set slew-rate 500000

end 400ms

when work of n1 say "n1 receives n2's poll and takes 60 ms to reply." "n2's clock is right. The reply will say when the poll arrived (t2) and when the reply left (t3)." # run: both 9b9419b941 0e0aa0e0aa
when slew of n2 say "n2 ignores t2 and concludes that it is 30 ms slow." "It assumes that the reply took half of the 100 ms exchange. The reply really took 20 ms, so n2 spoils a correct clock." # point: offset # run: buggy 9b9419b941
when sample of n2 say "n2 subtracts n1's 60 ms and finds an offset of zero." "With all four timestamps, processing time is not mistaken for network delay." # run: fixed 0e0aa0e0aa

expect n2 offset +30ms at 310ms
expect n2 delay 40ms at 310ms
expect violated offset error is at most half the delay
