# chapter: Retries and overload
# position: 4320
# summary: A retry budget stops the retries, so the queues drain and the storm ends.
# keywords: retry budget, retry throttling, gRPC, retry storm, token bucket, recovery
# digest: 99adbb1ce4b1cb15 (world 3, retries 1)

scenario "A retry budget"
protocol retries
nodes 2
latency 1ms..2ms
set rate 35
set workers 2
set queue 50
set service-time 80ms
set service-times constant
set attempts 2
set backoff 0s
set retry-budget off
set deadlines off
client c1

at 1s pause all for 3s
at 8s set retry-budget on
end 16s

# button: "Take the budget away" remove at 8s set retry-budget
# button: "Drop expired requests" set deadlines on

at 7s say "A 3 s outage has left the servers in a retry storm." "They can handle 50 requests a second. Users send about 35, and retries double that." # run: this 00062f962f
when throttle say "c1 now has a retry budget, and it is already spent." "Each failure takes one of 10 tokens, and c1 retries only while it has more than 5." # point: budget # run: this 0006200062
at 10s say "Without retries, the load is below capacity and the queues shrink." "Goodput stays at zero until the wait is shorter than the timeout." # point: queue-n1 # run: this 0006200062
at 15s say "The service has recovered." "Each success returns a tenth of a token, so c1 can soon afford retries again." # run: this 0006200062

expect goodput = 0 at 7s
expect goodput = 0 at 10s
expect retries = 0 at 10s
expect errors = 0 at 15s
