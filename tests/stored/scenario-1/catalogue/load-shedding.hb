# chapter: Rate limiting
# position: 4570
# summary: An overloaded server with a short queue refuses the excess at once, and stays fast for the rest.
# keywords: load shedding, bounded queue, admission control, tail drop, M/M/1/K, blocking probability, HTTP 503, backpressure
# digest: 1e4d74c1bd15a579 (world 3, limiter 1)

scenario "Load shedding"
protocol limiter
nodes 1
latency 2ms
set limit 1000
set rate 60
set workers 1
set queue 9
set service-time 20ms
client c1

end 20s

at 0s say "60 requests per second arrive at a backend that can serve 50." "It holds 10 requests at most: one in service, and 9 in its queue." # run: this d96c2d96c2
when shed say "The queue is full, so the backend sheds a request." "The client hears at once, and the backend spends no work on it." # run: this d96c2d96c2
at 19500ms say "About a fifth of the requests are shed, and the rest are fast." "Queueing theory predicts 19%. A long queue would delay every request past its timeout." # run: this d96c2d96c2

expect success-rate >= 78
expect success-rate <= 82
expect overall-p99 < 400ms
