# The first request waits in a queue while over 1,000 newer ones are refused.
protocol shop with bug context-lost-at-queue
nodes 1
latency 1ms
set rate 1500
set arrivals even
set queue 1
set web-time 900ms
set service-times constant
set sample-percent 0
client c1
at 850ms set rate 0
end 1900ms
expect violated each request has one trace
