# chapter: Time
# position: 360
# summary: Why a clock that others order things by must not be set back.
# keywords: NTP, clock step, clock slewing, monotonic time
# digest: 2d43caa895899559 (world 3, ntp 2)

scenario "Set instead of led"
protocol ntp with bug step-back
nodes 2
seed 1
latency 20ms
set correction slew
set poll 100ms
set slew-rate 500000
client c1 at n2

at 0s step n2 by 300ms
at 110ms c1 time
at 180ms c1 time
at 225ms say "Whoever sorts by such times has the second answer before the first." # run: buggy bba94bba94
end 250ms

when step of n2 say "n2's clock is 300 ms fast. The text asks that it only be led." # run: both bba94ef240 15de059279
when sample of n2 say "n2 hears from n1 that it is fast, and sets its clock back all the same." # run: buggy bba949c763
when answer of c1 again say "n2 says that it is {value}." # run: both bba949c763 15de00b4a0
when sample of n2 say "n2 learns that it is fast, and slows its clock down to catch up." "This is slewing: the clock is corrected gradually and never goes back." # run: fixed 15de00b4a0
at 225ms say "The second answer is later than the first, as it should be." # run: fixed 15de015de0

expect n2 correction step -300ms at 150ms
expect answered 2 at 225ms
expect violated a wall clock never goes back
