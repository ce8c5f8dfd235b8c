# chapter: A shop under load
# position: 4730
# summary: The spans of one request show which service makes it slow.
# keywords: distributed tracing, trace, span, waterfall, trace context, traceparent, OpenTelemetry, Jaeger, Dapper, observability
# digest: bd2d37ee1a36453c (world 3, shop 2)

scenario "Distributed tracing"
protocol shop
nodes 1
latency 18ms..22ms
set rate 1
set arrivals even
set checkout-percent 0
set service-times constant
set sample-percent 100
set picture traces
client c1

at 1900ms set recommendation-time 300ms
end 2850ms

# button: "Slow the database too" set database-time 400ms
# button: "Lose the context" bug context-lost-at-queue

at 1005ms say "c1 starts a trace, and sends its ID along with the request." "Every node passes the ID on, and records a span for its own work and for each call." # point: c1 # run: this ab6bed3769
at 1500ms say "The collector has put the seven spans together." "Each span names its parent, so they form a tree." # run: this ab6bed3769
at 2s say "The next page will take more than twice as long." "From outside, you could not tell which service is to blame." # run: this ab6beab6be
at 2800ms say "The trace shows that r1 took 300 ms." "The spans above it are long only because they were waiting for it." # point: r1 # run: this ab6beab6be

expect t1 spans 7 at 1500ms
expect t1 spans 14
