# chapter: Physical clocks
# position: 350
# summary: A duration that is measured with the wall clock can come out negative.
# keywords: wall clock, monotonic clock, negative duration, clock step, leap second
# button: "Use the monotonic clock" fix
# button: "Leave the clock alone" remove at 140ms step
# digest: f8bb1377c3622328 (world 3, ntp 2)

scenario "Timing a task with the wall clock"
protocol ntp with bug duration-by-wall-clock
nodes 2
seed 1
latency 20ms
client c1 at n2

at 100ms c1 task 50ms
at 140ms step n2 by -1s
end 250ms

when begin of n2 say "n2 starts a 50 ms task and reads its wall clock." "This is the bug: n2 will measure the duration with a clock that can jump." # run: buggy 75c65490e3
when begin of n2 say "n2 starts a 50 ms task and reads its monotonic clock." "It will read the same clock again at the end, and subtract." # run: fixed 12cba8f235
when step of n2 say "During the task, the wall clock jumps back by one second." "A leap second can have this effect." # run: both 75c6575c65 12cba12cba
when answer of c1 say "n2 reports that the task took -950 ms." "On 1 January 2017, a leap second produced a negative duration that made some of Cloudflare's DNS lookups fail." # point: wall # run: buggy 75c6575c65
when answer of c1 say "n2 reports that the task took 50 ms." "A monotonic clock never jumps, so it is the right one for measuring durations." # run: fixed 12cba12cba

expect n2 took-by-wall -950ms
expect n2 took-by-monotonic 50ms
expect violated durations are measured correctly
