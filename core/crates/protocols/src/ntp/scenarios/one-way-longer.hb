# chapter: Physical clocks
# position: 330
# summary: NTP mistakes a difference between the two network delays for a clock error.
# keywords: NTP, asymmetric delay, asymmetric routing, clock offset, error bound, round-trip delay
# button: "Make both trips 20 ms" latency n1->n2 20ms
# digest: 127896e7f44a54e4 (world 3, ntp 2)

scenario "NTP: asymmetric delays"
protocol ntp
nodes 2
seed 1
latency 20ms
latency n1->n2 100ms
set poll 200ms
set slew-rate 500000

end 600ms

when sample of n2 say "n2's clock is right, but NTP says that it is 40 ms fast." "The poll took 20 ms and the reply took 100 ms. NTP has to assume that both took equally long." # point: offset # run: this 04c3a04c3a
at 560ms say "n2's clock is now 40 ms slow, and n2 cannot tell." "Both trips appear to take 60 ms. All n2 knows is that its error is at most half the round-trip delay of 120 ms." # point: out back # run: this 04c3a04c3a

expect n2 there +20ms at 350ms
expect n2 back +100ms at 350ms
expect n2 offset -40ms at 350ms
expect n2 delay 120ms at 350ms
expect n2 error 60ms at 350ms
expect n2 correction slew -40ms at 350ms
expect n2 there +60ms
expect n2 back +60ms
expect n2 offset 0s
