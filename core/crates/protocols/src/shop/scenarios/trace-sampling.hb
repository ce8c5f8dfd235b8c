# chapter: A shop under load
# position: 4750
# summary: Services that each decide what to sample leave traces with holes.
# keywords: sampling, head sampling, sampled flag, broken trace, distributed tracing
# digest: 5b0559cf7182c3cb (world 3, shop 2)

scenario "Trace sampling"
protocol shop with bug sample-per-hop
seed 7
nodes 1
latency 18ms..22ms
set rate 1
set arrivals even
set checkout-percent 0
set service-times constant
set sample-percent 50
set picture traces
client c1
end 1900ms

# button: "Let only the root decide" fix
# button: "Record every request" set sample-percent 100

at 1001ms say "c1 decides to record this request, as it does for half of them." "The decision travels in the request's trace context." # point: c1 # run: both 7248f7248f ab0f4ab0f4
at 1500ms say "The collector has only part of the trace." "Each service has tossed its own coin. Only the root should decide, so that a trace is whole or absent." # run: buggy 7248f7248f
at 1500ms say "The collector has the whole trace." "Every service has followed the decision in the trace context." # run: fixed ab0f4ab0f4

expect t1 spans < 7
expect violated a trace is sampled whole or not at all
