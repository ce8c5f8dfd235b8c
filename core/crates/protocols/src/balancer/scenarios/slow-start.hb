# chapter: Load balancing
# position: 4190
# summary: A restarted server is slow until it has warmed up, so the balancer raises its share gradually.
# keywords: slow start, warm-up, cold cache, JIT, ramp up, restart
# digest: 091b41d0b4bc87c1 (world 3, balancer 2)

scenario "Slow start"
protocol balancer
nodes 4
seed 1
latency 250us
set rate 64
set arrivals even
set service-times constant
set warm-up 4s
set slow-start 6s
client c1
at 600ms kill n4
at 2100ms restart n4
end 12s

# button: "Give n4 its share at once" set slow-start 0s

when ready say "n4 has restarted, but its caches are cold." "It is five times slower at first, and needs 4 s to reach full speed." # point: n4 # run: this beaf3beaf3
when readmit say "The balancer readmits n4 with only a tenth of its normal share." "With slow start, the share grows steadily over 6 s." # point: n4 # run: this beaf3beaf3
at 10500ms say "n4 is warm and has its full share." "It never held more than three requests, and the p99 latency stayed below 300 ms." # run: this beaf3beaf3

always p99 < 300ms
always n4 held <= 3
