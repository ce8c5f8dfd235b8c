# chapter: Physical clocks
# position: 410
# summary: A round trip must be timed with the monotonic clock, because the wall clock can jump in the middle of it.
# keywords: NTP, monotonic clock, clock step, round-trip delay
# button: "Use the monotonic clock" fix
# digest: 8b59452edf04526c (world 3, ntp 2)

scenario "NTP: a clock step during an exchange"
protocol ntp with bug exchange-across-step
nodes 2
seed 1
latency 20ms
set correction slew
set poll 100ms

at 110ms step n2 by 200ms
end 180ms

when step of n2 say "n2's clock jumps 200 ms ahead while its poll is in flight." "An operator or a script can set the wall clock at any moment." # run: both 32b9632b96 ed74aed74a
when slew of n2 say "n2 concludes that it is only 100 ms fast." "It read t1 before the jump and t4 after it, so it mistakes the jump for network delay and corrects only half of the error." # point: offset # run: buggy 32b9632b96
when slew of n2 say "n2 finds that it is 200 ms fast, which is correct." "It measured the round trip with its monotonic clock, which the step did not affect." # run: fixed ed74aed74a

expect n2 offset -100ms at 145ms
expect n2 delay 240ms at 145ms
expect violated offset error is at most half the delay
