# chapter: Physical clocks
# position: 360
# summary: A host that steps its clock back breaks every program that relies on increasing timestamps.
# keywords: NTP, clock step, slew, clock slewing, monotonic time, time going backwards
# button: "Slew the clock" fix
# button: "Ask n2 for the time" c1 time
# digest: 2d43caa895899559 (world 3, ntp 2)

scenario "Stepping a clock that should be slewed"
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
end 250ms

when step of n2 say "n2's clock is 300 ms fast." "n2 is configured to slew its clock, so applications expect that it never goes back." # run: both bba94ef240 15de059279
when sample of n2 say "n2 learns of the error and steps its clock back anyway." "The clock will show the last 300 ms a second time." # point: correction # run: buggy bba949c763
when sample of n2 say "n2 learns of the error and slows its clock down." "This is slewing: the clock is corrected gradually and never goes back." # point: correction # run: fixed 15de00b4a0
when answer of c1 again say "n2 tells c1 that the time is {value}." "Compare each reading with the one before it." # run: both bba949c763 15de00b4a0
at 225ms say "c1's second reading is earlier than its first." "A log that is sorted by these timestamps would show the two events in the wrong order." # point: previous latest # run: buggy bba94bba94
at 225ms say "c1's second reading is later than its first." "The clock is still fast, but its timestamps stay in order." # point: previous latest # run: fixed 15de015de0

expect n2 correction step -300ms at 150ms
expect answered 2 at 225ms
expect violated a wall clock never goes back
