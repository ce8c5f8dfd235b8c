# chapter: Messaging
# position: 2518
# summary: A broker that confirms a message before it is on disk loses the message in a power cut.
# keywords: publisher confirm, durability, fsync, persistent message, message loss
# button: "Confirm after the sync" fix
# digest: 984559a3f809ff57 (world 3, queue 1)

scenario "Confirming too early"
protocol queue with bug confirm-before-sync
nodes 2
seed 4
latency 30ms
disk 2ms
set work 200ms
set client-timeout 500ms
client c1

at 50ms disk b1 slow by 250ms for 300ms
at 100ms c1 publish job
at 300ms crash b1
at 450ms restart b1
end 1300ms

when enqueue say "The broker starts writing m1 to a slow disk." "Until the write is synced, the message exists only in memory." # point: m1 # run: both e826a4526b 80bfe2dab3
when confirm say "c1 gets its confirm before the write is synced." "The producer now believes that m1 is safe, so it will never send it again." # point: c1 # run: buggy e826a4526b
when crash say "The broker loses power, and the write is lost." "Only the producer's retry can bring m1 back." # run: both e826a10010 80bfec6b09
at 700ms say "The broker is back, but its queue is empty." "A publisher confirm must wait until the message is on disk." # point: q1 # run: buggy e826ae826a
when retry say "c1 has had no confirm, so it publishes m1 again." "A producer is responsible for a message until the broker confirms it." # run: fixed 80bfe80bfe
when ack say "m1 has been processed, despite the power cut." "Confirms protect a message on its way into the broker, as acknowledgements do on its way out." # run: fixed 80bfe80bfe

expect violated no confirmed message is lost
