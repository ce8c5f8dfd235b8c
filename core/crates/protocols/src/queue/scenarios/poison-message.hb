# chapter: Messaging
# position: 2524
# summary: A message that always fails blocks its queue, unless the broker moves it to a dead-letter queue.
# keywords: poison message, dead-letter queue, DLQ, delivery limit, negative acknowledgement, nack, head-of-line blocking
# button: "Use a dead-letter queue" fix
# button: "Publish another job" c1 publish job
# digest: dfb1d746b9a5256f (world 3, queue 1)

scenario "Poison messages and dead letters"
protocol queue with bug no-dead-letters
nodes 1
latency 30ms
disk 2ms
set work 150ms
client c1

at 100ms c1 publish poison
at 200ms c1 publish job
at 300ms c1 publish job
end 1600ms

when fail say "n1 fails on m1, and sends a negative acknowledgement." "m1 is a poison message: its content makes every attempt fail." # point: n1 # run: both 909a6909a6 8c7ea8c7ea
when redeliver say "The broker delivers m1 again." "A retry helps if the failure was temporary, and the broker cannot know that it was not." # point: to-n1 # run: both 909a6909a6 8c7ea8c7ea
at 1200ms say "m1 keeps coming back, while m2 and m3 wait behind it." "Without a delivery limit, one bad message can occupy a consumer forever." # point: m1 # run: buggy 909a6909a6
when dead-letter say "After three deliveries, m1 goes to the dead-letter queue." "It is kept there, so that somebody can inspect it and fix the cause." # point: dead-letters # run: fixed 8c7ea8c7ea
at 1300ms say "m2 and m3 have been processed." "The dead-letter queue let the healthy messages move on, without losing the bad one." # run: fixed 8c7ea8c7ea

expect violated no message exceeds the delivery limit
expect committed = 0
