# chapter: Messaging
# position: 2533
# summary: The broker copies each message into one queue for each subscriber, and each works at its own pace.
# keywords: publish/subscribe, pub/sub, fan-out, fanout exchange, subscriber, durable subscription
# button: "Publish another message" c1 publish order
# button: "Crash a subscriber" crash n2
# digest: 83e67d6297daf951 (world 3, queue 1)

scenario "Publish/subscribe with fan-out"
protocol queue
nodes 3
latency 30ms
disk 2ms
set queues 3
set work 100ms
set n3 work 400ms
client c1

at 100ms c1 publish order
at 400ms c1 publish order
at 700ms c1 publish order
end 3s

when publish say "c1 publishes m1 once." "The producer does not know how many subscribers there are." # run: this 0d3977c41d
when enqueue say "The broker puts a copy of m1 into all three queues." "This is fan-out. Each subscriber has its own queue, so the subscribers do not compete for messages." # point: q1 q2 q3 # run: this 0d3977c41d
at 760ms say "n3 is slow, so messages wait in q3." "n1 and n2 are not held up, because each copy is acknowledged separately." # point: q3 # run: this 0d3970d397
at 1600ms say "Every subscriber has processed all three messages." "Adding a subscriber takes only another queue. The producer does not change." # run: this 0d3970d397

expect n1 processed 3
expect n2 processed 3
expect n3 processed 3
expect each bound queue gets one copy
