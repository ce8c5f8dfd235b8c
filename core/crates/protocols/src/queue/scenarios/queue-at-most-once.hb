# chapter: Messaging
# position: 2506
# summary: The broker deletes a message before delivering it, so a crash in the middle of the work loses it.
# keywords: at-most-once delivery, automatic acknowledgement, auto-ack, message loss, message queue
# button: "Run it as at-least-once" set guarantee at-least-once
# digest: c5324ce6e28cfa7f (world 3, queue 1)

scenario "At-most-once: a consumer crashes"
protocol queue
nodes 2
latency 30ms
disk 2ms
set guarantee at-most-once
set work 400ms
client c1

at 100ms c1 publish job
at 450ms crash n1
end 2s

when deliver say "The broker deletes m1, and then sends it to n1." "A message that is no longer stored can never be delivered twice. This is at-most-once delivery." # point: m1 # run: this dd56a8174d
when work say "n1 starts working on m1." "The only copy of the message is now in n1's memory." # point: n1 # run: this dd56a8174d
when crash say "n1 crashes before it has finished." "The only copy is gone, although the broker confirmed the message to c1." # run: this dd56add56a
at 1s say "n2 is idle, but there is nothing left to redeliver." "At-most-once delivery suits messages that are cheaper to lose than to repeat, such as a sensor reading." # point: q1 # run: this dd56add56a

expect committed = 0
expect violated no confirmed message is lost
