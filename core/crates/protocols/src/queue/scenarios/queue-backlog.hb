# chapter: Messaging
# position: 2527
# summary: A queue absorbs a burst that its consumers cannot keep up with, and drains when the load falls.
# keywords: backlog, queue depth, load levelling, Little's law, Poisson arrivals, queueing delay
# button: "Add two consumers" nodes 4
# button: "Crash a consumer" crash n2
# digest: 6f8be59fea6c3ce2 (world 3, queue 1)

scenario "A backlog builds up and drains"
protocol queue
nodes 2
seed 1
latency 30ms
disk 2ms
set work 20ms..60ms
set rate 6
client c1

at 600ms c1 rate 45
at 1400ms c1 rate 6
end 3600ms

at 200ms say "c1 publishes about 6 messages a second." "Each takes a consumer about 100 ms, including the round trip, so the two can handle 20 a second." # run: this cd6cf9edd2
at 600ms say "The load jumps to 45 messages a second." "The consumers cannot keep up, so the difference piles up in the queue." # point: c1 # run: this cd6cfe9d46
at 1400ms say "The burst is over, but the backlog remains." "Every new message waits behind it. By Little's law, the mean wait is the mean backlog divided by the throughput." # point: q1 # run: this cd6cfcd6cf
at 3300ms say "The backlog has drained." "It shrank only by the spare capacity, so the recovery took longer than the burst." # point: q1 # run: this cd6cfcd6cf

expect b1 stored > 15 at 1400ms
expect b1 stored < 3 at 3300ms
expect no confirmed message is lost
