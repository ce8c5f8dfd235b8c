# chapter: Messaging
# position: 2500
# summary: A broker stores each message until one of two consumers has processed and acknowledged it.
# keywords: message queue, work queue, competing consumers, acknowledgement, publisher confirm, prefetch, RabbitMQ, SQS
# button: "Publish another job" c1 publish job
# button: "Crash a consumer" crash n1
# button: "Add a third consumer" nodes 3
# digest: a58dc6deaa580f97 (world 3, queue 1)

scenario "A work queue with competing consumers"
protocol queue
nodes 2
latency 30ms
disk 2ms
set work 400ms
client c1

at 100ms c1 publish job
at 200ms c1 publish job
at 300ms c1 publish job
at 400ms c1 publish job
end 2400ms

when publish say "c1 publishes message m1 to the broker." "The producer does not know which consumer will process it, or when." # run: this e962e6fc80
when confirm say "The broker confirms m1 once it is on disk." "After this publisher confirm, the broker is responsible for the message, and c1 can forget it." # point: m1 # run: this e962e6fc80
when work of n2 say "n1 works on m1, and n2 works on m2." "Competing consumers share one queue, and each message goes to one of them. It stays stored, marked as unacknowledged." # point: n1 n2 # run: this e962e55c06
at 450ms say "m3 and m4 wait in the queue." "With a prefetch of 1, a consumer gets its next message only after it has acknowledged the previous one." # point: m3 m4 # run: this e962ee962e
when ack say "n1 acknowledges m1, so the broker deletes it." "That frees n1's prefetch slot, and the broker sends it m3." # point: m1 # run: this e962ee962e
at 1200ms say "All four messages are processed, and the queue is empty." "The queue absorbed the burst, so the producer never had to wait for a consumer." # run: this e962ee962e

expect committed 4
expect b1 stored 0
expect no confirmed message is lost
expect no message is processed twice
