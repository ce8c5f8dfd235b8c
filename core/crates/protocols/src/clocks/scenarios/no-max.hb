# chapter: Logical time and ordering
# position: 650
# summary: A receiver that ignores the message's timestamp can give an effect a smaller timestamp than its cause.
# keywords: Lamport clock, clock condition, causality, receive rule
# button: "Take the maximum" fix
# button: "Send from n1 to n2" tell n1 send n2
# button: "Add an event at n1" tell n1 event
# digest: 1c941c4a3b562701 (world 3, clocks 1)

scenario "A Lamport clock without the maximum"
protocol clocks with bug no-max
nodes 2
seed 1
latency 20ms

at 40ms tell n1 event
at 60ms tell n1 event
at 80ms tell n1 send n2
end 160ms

when send say "n1 sends a message with the timestamp {index}." "n1 has had several events, while n2's clock is still at 1." # point: n1 # run: both 6f1476f147 79ae679ae6
when receive say "n2 ignores that timestamp and counts from 1 to {index}." "Sorted by timestamp, the message is received before it is sent." # point: n2 # run: buggy 6f1476f147
when receive say "n2 sets its clock to max(1, 4) + 1 = {index}." "The receipt now has a larger Lamport timestamp than the send." # point: n2 # run: fixed 79ae679ae6

expect violated causes have smaller timestamps
