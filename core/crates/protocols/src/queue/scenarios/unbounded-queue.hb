# chapter: Messaging
# position: 2530
# summary: Under lasting overload a queue grows without limit, unless the broker pushes back on the producer.
# keywords: backpressure, bounded queue, overload, queue length limit, load shedding, overflow
# button: "Limit the queue's length" fix
# button: "Add two consumers" nodes 4
# digest: a421a63f124eb8d7 (world 3, queue 1)

scenario "An unbounded queue"
protocol queue with bug no-bound
nodes 2
seed 1
latency 30ms
disk 2ms
set work 100ms..180ms
set max-length 10
set rate 25
client c1

end 2500ms

at 250ms say "c1 publishes 25 messages a second." "The two consumers can handle only about 10 a second, and this load will not go away." # run: both aeb22aeb22 b3a53b3a53
at 1500ms say "The broker accepts everything, and the backlog grows." "Each message waits longer than the one before it, and the producer notices nothing." # point: q1 # run: buggy aeb22aeb22
at 2400ms say "The queue will grow until the broker runs out of space." "A queue can absorb a burst, but it cannot make up for missing capacity." # point: q1 # run: buggy aeb22aeb22
when reject say "The queue is full, so the broker rejects a message." "This is backpressure: the producer learns of the overload, and can slow down or report an error." # point: q1 # run: fixed b3a53b3a53
at 2400ms say "The backlog never exceeds 10 messages." "The length limit also limits how long an accepted message has to wait." # run: fixed b3a53b3a53

expect violated no queue exceeds its length limit
