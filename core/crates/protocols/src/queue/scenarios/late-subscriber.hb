# chapter: Messaging
# position: 2539
# summary: A subscriber gets only the messages that are published after its queue has been bound.
# keywords: late subscriber, subscription, binding, publish/subscribe, retention, replay
# button: "Publish another message" c1 publish order
# button: "Use a fanout exchange" set exchange fanout
# digest: 294f322b650cbc02 (world 3, queue 1)

scenario "A late subscriber"
protocol queue
nodes 2
latency 30ms
disk 2ms
set queues 2
set exchange topic
set work 100ms
client c1

at 10ms tell b1 subscribe n1
at 150ms c1 publish order
at 500ms c1 publish order
at 900ms tell b1 subscribe n2
at 1100ms c1 publish order
end 1700ms

when enqueue say "m1 goes only to q1." "n2 is running, but its queue has no binding yet." # point: q1 # run: this bee806e267
at 750ms say "n1 has processed m1 and m2, and the broker deleted them." "A queue forgets a message as soon as it is acknowledged." # run: this bee80c921e
at 910ms say "n2 subscribes to every topic, but q2 stays empty." "The broker routes a message once, when it arrives. A new binding does not apply to the past." # point: q2 # run: this bee805b73c
at 1400ms say "n2 gets m3, and will never see m1 or m2." "A subscriber that needs the history has to read a log that keeps its messages, such as Kafka." # point: n2 # run: this bee80bee80

expect n1 processed 3
expect n2 processed 1
expect no confirmed message is lost
