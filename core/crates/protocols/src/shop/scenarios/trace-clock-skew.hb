# chapter: A shop under load
# position: 4740
# summary: A wrong clock makes a query seem to start before it was sent.
# keywords: clock skew, distributed tracing, span, child before parent, skew correction, Jaeger
# digest: a2fe1bbef943f530 (world 3, shop 2)

scenario "Clock skew in a trace"
protocol shop with bug no-skew-correction
nodes 1
latency 18ms..22ms
set rate 1
set arrivals even
set checkout-percent 0
set service-times constant
set sample-percent 100
set picture traces
client c1

at 100ms step d1 by -80ms
end 1900ms

# button: "Correct for clock skew" fix

when step say "The database's wall clock is 80 ms behind." "Each node stamps its spans with its own clock." # point: d1 # run: both cda00cda00 519ed519ed
at 1200ms say "The request is done, and its spans will soon reach the collector." "The simulator already knows the true order of events." # run: both cda00cda00 519ed519ed
at 1500ms say "The collector shows the query starting before n1 has sent it." "A child cannot start before its parent, so the collector should have moved it." # run: buggy cda00cda00
at 1500ms say "The collector has moved the query to the middle of n1's call." "That is a guess: it assumes that the request and the reply took equally long." # run: fixed 519ed519ed

expect violated a span lies within its caller
