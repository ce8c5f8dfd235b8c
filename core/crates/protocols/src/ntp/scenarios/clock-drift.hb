# chapter: Physical clocks
# position: 295
# summary: A clock that runs at the wrong rate has to be corrected again and again.
# keywords: clock drift, drift rate, clock skew, quartz clock, ppm, NTP, resynchronization, physical clock
# figure: drift
# button: "Poll twice as often" set poll 100ms
# button: "Stop the drift" drift n2 0ppm
# digest: e94ea72b2913afe3 (world 3, ntp 2)

scenario "Clock drift"
protocol ntp
nodes 2
seed 1
latency 20ms
set poll 200ms
set step-threshold 5ms

at 0s drift n2 -100000ppm
end 540ms

when drift say "n2's clock starts out right, but runs 10% slow." "This is drift, greatly exaggerated. A real quartz clock gains or loses some tens of microseconds each second." # run: this 4164a4164a
when sample of n2 say "n2 polls n1, finds that it is behind, and catches up." "The difference between two clocks at one moment is their skew. Drift makes the skew grow." # run: this 4164a4164a
at 400ms say "n2's clock is falling behind again." "The correction changed the clock's reading, but not its rate." # point: error # run: this 4164a4164a
at 490ms say "After the next poll, n2 has to correct its clock again." "The longer a clock goes without synchronization, the larger its error can be." # run: this 4164a4164a

expect n2 offset > 20ms
expect a wall clock never goes back
