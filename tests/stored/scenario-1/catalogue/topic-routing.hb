# chapter: Messaging
# position: 2536
# summary: Each queue is bound to patterns, and gets only the messages whose routing keys match.
# keywords: topic, topic exchange, routing key, binding, wildcard, publish/subscribe, unroutable message
# digest: 4ddde24d70269a1b (world 3, queue 1)

scenario "Routing by topic"
protocol queue
nodes 2
latency 30ms
disk 2ms
set queues 2
set exchange topic
set work 100ms
client c1

at 10ms c1 bind q1 star-orange-star
at 50ms c1 bind q2 star-star-rabbit
at 90ms c1 bind q2 lazy-hash
at 250ms c1 publish quick-orange-rabbit
at 500ms c1 publish lazy-orange-elephant
at 750ms c1 publish quick-orange-fox
at 1s c1 publish lazy-brown-fox
at 1250ms c1 publish quick-brown-fox
end 1800ms

at 140ms say "q1 is bound to one pattern, and q2 to two." "In a binding, * stands for exactly one word of the routing key, and # for any number of words." # run: this 772ebdf0c2
at 290ms say "quick.orange.rabbit goes to both queues." "It matches *.orange.* for q1, and *.*.rabbit for q2." # run: this 772eb308b0
at 790ms say "quick.orange.fox goes only to q1." "The producer says what a message is about. The subscribers decide what they want to get." # run: this 772eb9087f
at 1040ms say "lazy.brown.fox goes only to q2." "It matches lazy.#, whatever words follow the first one." # run: this 772eb68981
when unroutable say "quick.brown.fox matches no binding, and is discarded." "The broker still confirms it. A confirm does not mean that anybody will receive the message." # run: this 772eb772eb

expect n1 processed 3
expect n2 processed 3
expect answered 8
expect each bound queue gets one copy
