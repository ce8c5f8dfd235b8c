# chapter: Physical clocks
# position: 320
# summary: Only the monotonic clock measures a duration correctly when the wall clock jumps.
# keywords: monotonic clock, wall clock, time-of-day clock, elapsed time, duration, physical clock
# button: "Time it by the wall clock" bug duration-by-wall-clock
# button: "Run another task" c1 task 50ms
# digest: e94b083c2322f4f6 (world 3, ntp 2)

scenario "Monotonic clocks and wall clocks"
protocol ntp
nodes 2
seed 1
latency 20ms
set poll 100ms
client c1 at n2

at 0s step n2 by 5s
at 100ms c1 task 50ms
end 250ms

when step of n2 say "n2's wall clock is 5 s fast, but n2 does not know it yet." "A machine has two clocks. The wall clock tells the time of day, and the monotonic clock only counts elapsed time." # run: this 3ae19ea13f
when begin of n2 say "n2 starts a 50 ms task and reads both of its clocks." "It will read them again at the end, and subtract." # run: this 3ae193ae19
when sample of n2 say "During the task, NTP steps n2's wall clock back by 5 s." "The monotonic clock is not affected, because it is never stepped." # run: this 3ae193ae19
when finish of n2 say "By the wall clock, the task took -4950 ms." "By the monotonic clock, it took 50 ms. A single monotonic reading means nothing, but the difference between two is reliable." # point: wall # run: this 3ae193ae19
when answer of c1 say "n2 reports the monotonic result, 50 ms." "Use the monotonic clock for timeouts and durations, and the wall clock only for the time of day." # point: monotonic # run: this 3ae193ae19

expect n2 correction step -5s
expect n2 took-by-wall -4950ms
expect n2 took-by-monotonic 50ms
expect answered 1
expect violated a wall clock never goes back
