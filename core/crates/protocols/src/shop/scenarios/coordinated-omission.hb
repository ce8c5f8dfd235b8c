# chapter: A shop under load
# position: 4770
# summary: A load generator that waits for each reply records a long stall as one slow request.
# keywords: coordinated omission, closed loop, open loop, load testing, benchmark, latency, percentile
# digest: 0e5439673e3c7b82 (world 3, shop 2)

scenario "Coordinated omission"
protocol shop with bug measure-closed-loop
nodes 1
latency 1ms..2ms
set rate 40
set arrivals even
set checkout-percent 100
set payment-time 5ms
set service-times constant
client c1

at 4010ms pause n1 for 900ms
end 6s

# figure: load-test
# button: "Keep to the schedule" fix

at 2s say "c1 is a load test that should send 40 requests a second." "It waits for each reply before it sends the next request." # run: buggy 0844e88eea
when pause say "n1 stalls for 900 ms." "Real users would go on arriving, and they would all have to wait." # point: n1 # run: both 0844e0844e 3101231012
at 5500ms say "c1 has measured one slow request, so its overall p99 is under 20 ms." "It left out the very requests that would have been slow. This is coordinated omission." # run: buggy 0844e0844e
at 5500ms say "c1 kept to its schedule, and its overall p99 is over 800 ms." "That is what users would have seen." # run: fixed 3101231012

expect overall-p99 < 20ms at 5500ms
expect violated every request is measured
