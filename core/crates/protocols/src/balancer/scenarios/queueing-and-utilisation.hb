# chapter: Load balancing
# position: 4110
# summary: One server at 50%, 90% and 120% of its capacity: latency explodes well before the server is full.
# keywords: queueing theory, queuing, M/M/1, utilisation, utilization, tail latency, open loop, Poisson arrivals, overload, saturation
# digest: cdf98265d7017c3a (world 3, balancer 2)

scenario "Latency grows with utilisation"
protocol balancer
nodes 1
seed 1
latency 50us
set service-time 10ms
set queue 100
set rate 50
client c1
at 5s set rate 90
at 13s set rate 120
end 17s

# button: "Add a second worker" set workers 2
# button: "Make all requests equal" set service-times constant

at 1s say "The server can finish 100 requests per second, and gets 50." "At 50% utilisation, the M/M/1 model predicts a mean latency of 20 ms: half waiting and half working." # run: this 71c4b100a6
at 5s say "The load rises to 90 requests per second." ask "What will the mean latency be at 90% utilisation?" "About 36 ms" "About 100 ms" # run: this 71c4bb511f
at 8s say "The prediction is now 100 ms, and the measurement swings around it." "The server has so little spare time that it needs long to work off each burst." bears out "About 100 ms" # run: this 71c4bb511f
at 13s say "At 120 requests per second, the server is overloaded." "There is no steady state any more, so the queue grows for as long as it has room." # run: this 71c4b71c4b
at 16900ms say "The queue is full, and the server refuses the excess." "Those who get in wait behind 100 others, which takes about a second." # point: queue-n1 # run: this 71c4b71c4b

expect overall-mean-latency > 17ms at 5s
expect overall-mean-latency < 23ms at 5s
expect mean-latency > 80ms at 8s
expect overall-errors = 0 at 13s
expect queue-depth > 90
expect errors > 0
expect p99 > 900ms
