# chapter: Rate limiting
# position: 4510
# summary: A counter that starts again every second lets twice the limit through around that moment.
# keywords: rate limiting, fixed window, sliding window, window boundary, burst, counter reset
# digest: 7daa2be613611401 (world 3, limiter 1)

scenario "The edge of a window"
protocol limiter with bug fixed-window
nodes 1
latency 15ms
set algorithm sliding-window
set limit 5
set burst 5
set service-times constant
client c1

at 750ms c1 call
at 800ms c1 call
at 850ms c1 call
at 900ms c1 call
at 950ms c1 call
at 1s c1 call
at 1050ms c1 call
at 1100ms c1 call
at 1150ms c1 call
at 1200ms c1 call
end 1800ms

# button: "Use a sliding window" fix
# button: "Send a request now" c1 call

at 0s say "The gateway allows c1 five requests per second." "It counts them in fixed windows, and the count starts again at each full second." # point: bucket-n1-c1 # run: buggy f2f9bcb435
at 970ms say "c1 sends five requests just before the second ends." "That uses up its allowance." # point: requests-c1 # run: both f2f9b7132d d1506ec8da
at 1005ms say "A new window begins, and the count is forgotten." "c1 may send five more requests at once." # point: bucket-n1-c1 # run: buggy f2f9bf8023
at 1300ms say "Ten requests have passed in 450 ms." "Each window is within the limit, but the backend has received twice as much." # run: buggy f2f9bf2f9b
at 1300ms say "The next five requests are refused." "A sliding window always looks back one full second, so it has no edge." # run: fixed d1506d1506

expect answered = 10
expect violated no client exceeds its limit
