# chapter: Retries and overload
# position: 4370
# summary: A second attempt after a short wait removes the tail that a few slow replies cause.
# keywords: hedged request, hedging, tail latency, straggler, fan-out, p99, the tail at scale
# digest: 262e21a2daef1dd8 (world 3, retries 1)

scenario "Hedged requests"
protocol retries
nodes 4
latency 1ms..2ms
set rate 30
set fan-out on
set workers 8
set queue 10
set service-time 10ms
set service-times constant
set straggler-percent 3
client c1

at 5s set hedge-after 20ms
end 10s

# button: "Never hedge" remove at 5s set hedge-after
# button: "Make 10% of replies slow" set straggler-percent 10

at 1s say "Each request needs a reply from all four servers." "A reply normally takes about 13 ms, but 3 in 100 take half a second longer." # run: this be2ad0246b
at 4s say "About one request in nine is slow, and p99 latency is over 500 ms." "A request is as slow as the slowest of its four replies." # point: results # run: this be2ad0246b
at 5s say "c1 now sends a second attempt if a reply takes more than 20 ms." "This is a hedged request. c1 uses whichever reply comes first." # run: this be2adbe2ad
at 9s say "The 99th percentile is below 40 ms." "Only the slow 3% of the calls are sent twice." # point: results # run: this be2adbe2ad

expect p99 > 500ms at 4s
expect p99 < 40ms at 9s
