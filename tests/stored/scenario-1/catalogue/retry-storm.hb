# chapter: Retries and overload
# position: 4310
# summary: A short outage starts a retry storm that keeps healthy servers overloaded for good.
# keywords: retry storm, metastable failure, overload, goodput, work amplification, cascading failure, outage
# digest: 2cd318c929c25710 (world 3, retries 1)

scenario "A retry storm"
protocol retries
nodes 3
latency 1ms..2ms
set rate 280
set attempts 2
set backoff 0s
set retry-budget off
set deadlines off
set service-times constant
client c1

at 2s pause all for 10s
end 20100ms

at 1500ms say "Users send 280 requests a second, and capacity is 300." "c1 waits 1 s for each reply, and then retries once." # run: this a69d48e570
at 2s say "All three servers stall for 10 s." "Users go on sending requests, because they know nothing about the outage." # run: this a69d4a69d4
at 5s say "Every request times out and is retried." "That doubles the offered load to about 560 requests a second." # run: this a69d4a69d4
at 12s say "The servers are back, and their queues fill at once." "A full queue of 200 requests takes 2 s to work through." # run: this a69d4a69d4
at 16s say "The outage is over, but retries keep the service down." "Requests queue for longer than c1 waits. It retries them all, which keeps the queues full." # run: this a69d4a69d4
at 19500ms say "The servers send 300 replies a second, and every one is too late." "This is a metastable failure: the overload sustains itself, although its cause has gone." # run: this a69d4a69d4

expect goodput > 250 at 2s
expect retries > 250 at 5s
expect queue-depth > 580 at 16s
expect throughput = 300 at 19500ms
expect goodput = 0
expect violated overload ends with its cause
