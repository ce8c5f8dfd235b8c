# chapter: Messaging
# position: 2509
# summary: A consumer finishes its work, but its acknowledgement is lost, so the message is processed again.
# keywords: at-least-once delivery, duplicate, redelivery, acknowledgement, exactly-once, idempotent consumer
# button: "Deliver the ack" remove drop
# button: "Run it as at-most-once" set guarantee at-most-once
# digest: db086713b94924d9 (world 3, queue 1)

scenario "A lost acknowledgement causes a duplicate"
protocol queue
nodes 2
latency 30ms
disk 2ms
set work 300ms
client c1

drop n1->b1 ack #1
at 100ms c1 publish job
end 1800ms

when done of n1 say "n1 has processed m1, and sends its acknowledgement." "The work and the acknowledgement are two separate steps, and anything can happen between them." # point: n1 # run: this cf2a7cf2a7
when lost say "The network loses the acknowledgement." "To the broker, this looks the same as a consumer that never finished the work." # point: m1 # run: this cf2a7cf2a7
when redeliver say "The timeout expires, and the broker sends m1 to n2." "It must redeliver, because otherwise it could lose the message." # run: this cf2a7cf2a7
when ack say "m1 has been processed twice." "At-least-once delivery allows duplicates, so consumers have to be idempotent." # point: n1 n2 # run: this cf2a7cf2a7

expect violated no message is processed twice
expect no confirmed message is lost
