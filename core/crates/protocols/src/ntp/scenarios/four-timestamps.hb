# chapter: Physical clocks
# position: 290
# summary: A host uses four timestamps to measure how wrong its clock is, and how accurate that measurement is.
# keywords: NTP, Network Time Protocol, clock synchronization, clock offset, round-trip delay, Cristian's algorithm, time server
# button: "Slow down the replies" latency n1->n2 60ms
# button: "Set n2's clock 1 s ahead" step n2 by 1s
# digest: 1d171f12906f92e2 (world 3, ntp 2)

scenario "NTP: synchronizing a clock"
protocol ntp
nodes 2
seed 1
latency 20ms
set poll 100ms
set processing 10ms

at 0s step n2 by -250ms
end 300ms

when step of n2 say "n2's clock is 250 ms slow, and n1 has the right time." "n2 cannot just copy n1's clock, because a reply is already out of date when it arrives." # point: n2 # run: this 05b8405b84
when work of n1 say "n2's poll left at t1, and n1 receives it at t2." "Each node reads its own clock. n1 will also note t3 when its reply leaves, and n2 will note t4 when the reply arrives." # run: this 05b8405b84
when sample of n2 say "n2 finds an offset of 250 ms and corrects its clock." "The two trips appear to take +270 ms and -230 ms. Half the difference is the offset, and the sum, 40 ms, is the network delay." # point: offset # run: this 05b8405b84
at 260ms say "The second exchange finds an offset of zero." "Both trips now appear to take 20 ms. Even so, n2 can only be sure of the time to within half the round-trip delay." # point: offset # run: this 05b8405b84

expect n2 there +270ms at 160ms
expect n2 back -230ms at 160ms
expect n2 offset +250ms at 160ms
expect n2 delay 40ms at 160ms
expect n2 error 20ms at 160ms
expect n2 correction step +250ms at 160ms
expect n2 there +20ms
expect n2 back +20ms
expect n2 offset 0s
