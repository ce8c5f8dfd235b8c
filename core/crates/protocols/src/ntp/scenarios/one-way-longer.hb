# chapter: Time
# position: 330
# summary: What no exchange can see, and what bounds the harm.
# keywords: NTP, asymmetric delay, clock offset, error bound
# digest: 127896e7f44a54e4 (world 3, ntp 2)

scenario "One way is longer"
protocol ntp
nodes 2
seed 1
latency 20ms
latency n1->n2 100ms
set poll 200ms
set slew-rate 500000

at 560ms say "Both ways look like 60 ms. Nothing tells n2 that it is wrong." "Only the delay tells how wrong it can be: 120 ms, so 60 at most. The ways differ by 80: it is 40." # run: this 04c3a04c3a
end 600ms

when slew of n2 say "n2's clock was right. Now n2 leads it 40 ms astray." "20 ms there, 100 back: an exchange cannot see which way took longer. It takes them for equal." # run: this 04c3a04c3a

expect n2 there +20ms at 350ms
expect n2 back +100ms at 350ms
expect n2 offset -40ms at 350ms
expect n2 delay 120ms at 350ms
expect n2 error 60ms at 350ms
expect n2 correction slew -40ms at 350ms
expect n2 there +60ms
expect n2 back +60ms
expect n2 offset 0s
