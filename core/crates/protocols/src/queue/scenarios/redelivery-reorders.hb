# chapter: Messaging
# position: 2512
# summary: Later messages overtake one whose consumer has crashed, so a FIFO queue does not mean in-order processing.
# keywords: message ordering, redelivery, FIFO queue, competing consumers, out of order
# button: "Run it without the crash" remove at 300ms crash
# digest: bb23115735b34bce (world 3, queue 1)

scenario "Redelivery changes the order"
protocol queue
nodes 2
latency 30ms
disk 2ms
set work 200ms
client c1

at 100ms c1 publish created
at 180ms c1 publish paid
at 260ms c1 publish shipped
at 300ms crash n1
end 1400ms

when work say "n1 starts on m1, which says that an order was created." "The queue hands out messages in the order in which they were published." # run: this ae9b16731c
when crash say "n1 crashes, and m1 stays unacknowledged." "The broker keeps m1 hidden until its visibility timeout expires. Later messages do not wait for it." # point: m1 # run: this ae9b1ae9b1
at 720ms say "n2 has processed “paid” and “shipped”." "Both have overtaken the message that creates the order." # point: n2 # run: this ae9b1ae9b1
at 1150ms say "m1 was published first, but is processed last." "To keep related messages in order, allow only one of them to be unacknowledged at a time." # point: n2 # run: this ae9b1ae9b1

expect n2 processed 3
expect no confirmed message is lost
