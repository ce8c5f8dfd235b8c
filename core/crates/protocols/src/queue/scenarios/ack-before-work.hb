# chapter: Messaging
# position: 2515
# summary: A consumer that acknowledges before it does the work turns at-least-once delivery into at-most-once.
# keywords: acknowledgement, auto-ack, message loss, at-least-once delivery
# button: "Acknowledge after the work" fix
# digest: a5c2641e301336b2 (world 3, queue 1)

scenario "Acknowledging too early"
protocol queue with bug ack-before-work
nodes 2
latency 30ms
disk 2ms
set work 400ms
client c1

at 100ms c1 publish job
at 400ms crash n1
end 1600ms

when work say "n1 acknowledges m1, and then starts working on it." "An acknowledgement tells the broker that it may delete the message." # point: n1 # run: buggy fc4a97e205
when ack say "The broker deletes m1." "The work has only just begun, and the only copy is in n1's memory." # point: m1 # run: buggy fc4a97e205
when work say "n1 starts working on m1, without acknowledging it." "The broker keeps its copy for as long as the work takes." # run: fixed 6771b6fc80
when crash say "n1 crashes before it has finished." "Only a copy in the broker can save the message now." # run: both fc4a9fc4a9 6771b6771b
at 900ms say "The broker has nothing to redeliver." "A consumer must acknowledge only after its work is safely done." # point: q1 # run: buggy fc4a9fc4a9
when ack say "The broker redelivered m1, and n2 has processed it." "Because the acknowledgement comes after the work, a crash can only cause a delay or a duplicate." # run: fixed 6771b6771b

expect violated no confirmed message is lost
