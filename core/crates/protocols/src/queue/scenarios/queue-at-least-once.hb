# chapter: Messaging
# position: 2503
# summary: A consumer crashes in the middle of its work, and the broker redelivers the message after a timeout.
# keywords: at-least-once delivery, redelivery, visibility timeout, acknowledgement, message queue
# button: "Run it as at-most-once" set guarantee at-most-once
# button: "Crash n2 as well" crash n2
# digest: 7e1bec6794850464 (world 3, queue 1)

scenario "At-least-once: a consumer crashes"
protocol queue
nodes 2
latency 30ms
disk 2ms
set work 400ms
client c1

at 100ms c1 publish job
at 400ms crash n1
end 1800ms

when work say "n1 starts working on m1." "The broker keeps m1 on disk until it is acknowledged, but hides it from other consumers." # point: n1 # run: this 6771b6fc80
when crash say "n1 crashes before it has finished." "The broker cannot see the crash. It only notices that the heartbeats have stopped." # point: m1 # run: this 6771b6771b
when expire say "m1's visibility timeout expires, so it goes to n2." "The broker redelivers every message that is not acknowledged in time." # point: to-n2 # run: this 6771b6771b
when ack say "n2 has processed m1 and acknowledged it." "The crash delayed the message, but did not lose it. This is at-least-once delivery." # point: n2 # run: this 6771b6771b

expect n2 processed 1
expect no confirmed message is lost
