# chapter: Retries and overload
# position: 4310
# summary: A short outage starts a retry storm that keeps healthy servers overloaded for good.
# keywords: retry storm, metastable failure, overload, goodput, work amplification, cascading failure, outage
# digest: c1db8ce84c0074bb (world 3, retries 1)

scenario "A retry storm"
protocol retries
nodes 3
latency 1ms..2ms
set rate 200
set attempts 2
set backoff 0s
set retry-budget off
set deadlines off
set service-times constant
client c1

at 2s pause all for 10s
end 25s

# button: "Add a retry budget" set retry-budget on
# button: "Drop expired requests" set deadlines on
# button: "Never retry" set attempts 1

at 1500ms say "Users send 200 requests a second, and capacity is 300." "c1 waits 1 s for each reply, and then retries once." # run: this b8246ba2c6
at 2s say "All three servers stall for 10 s." "Users go on sending requests, because they know nothing about the outage." # run: this b8246b8246
at 5s say "Every request times out and is retried." "That doubles the offered load to about 400 requests a second." # point: retries # run: this b8246b8246
at 12s say "The servers are back, and their queues fill at once." "A full queue of 200 requests takes 2 s to work through." # point: queue-n1 # run: this b8246b8246
at 16s say "The outage is over, but retries keep the service down." "Requests queue for longer than c1 waits. It retries them all, which keeps the queues full." # point: retries # run: this b8246b8246
at 19500ms say "The servers send 300 replies a second, and every one is too late." "This is a metastable failure: the overload sustains itself, although its cause has gone." # point: replies # run: this b8246b8246

expect goodput > 150 at 2s
expect retries > 150 at 5s
expect queue-depth > 580 at 16s
expect throughput = 300 at 19500ms
expect goodput = 0
expect violated overload ends with its cause
