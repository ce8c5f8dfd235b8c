# chapter: A shop under load
# position: 4760
# summary: The average of three servers’ percentiles is a number that describes no request.
# keywords: percentile, p95, p99, histogram, buckets, Prometheus, aggregation, metrics, tail latency, mean
# digest: dc63ea8b065b6e73 (world 3, shop 2)

scenario "Percentiles cannot be averaged"
protocol shop with bug average-the-percentiles
nodes 3
latency 1ms..2ms
set rate 30
set checkout-percent 100
set payment-time 20ms
set service-times constant
set export-interval 2s
set picture metrics
set n3 web-time 400ms
client c1
end 3s

# button: "Add up the buckets" fix

at 1s say "n3 takes over 400 ms, and the others under 50 ms." "Each server counts its latencies in buckets, and will report them to the collector." # point: n3 # run: both 7cec57cec5 5e4945e494
at 2600ms say "The average of the three percentiles is under 200 ms." "Yet about a third of all requests took over 300 ms. Add up the buckets first, and then find the percentile." # run: buggy 7cec57cec5
at 2600ms say "The collector adds up the buckets, and reports about 430 ms." "The mean is only about 150 ms, and hides the slow third." # run: fixed 5e4945e494

expect t1 p95 < 200ms at 2600ms
expect violated the percentile is in the right bucket
