# chapter: Messaging
# position: 2536
# summary: Each queue is bound to patterns, and gets only the messages whose routing keys match.
# keywords: topic, topic exchange, routing key, binding, wildcard, publish/subscribe, unroutable message
# button: "Publish lazy.pink.rabbit" c1 publish "lazy.pink.rabbit"
# button: "Bind q1 to everything" c1 bind q1 "#"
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

at 10ms c1 bind q1 "*.orange.*"
at 50ms c1 bind q2 "*.*.rabbit"
at 90ms c1 bind q2 "lazy.#"
at 250ms c1 publish "quick.orange.rabbit"
at 500ms c1 publish "lazy.orange.elephant"
at 750ms c1 publish "quick.orange.fox"
at 1s c1 publish "lazy.brown.fox"
at 1250ms c1 publish "quick.brown.fox"
end 1800ms

at 140ms say "q1 is bound to one pattern, and q2 to two." "In a binding, * stands for exactly one word of the routing key, and # for any number of words." # point: exchange # run: this fceb5e6b8b
at 290ms say "quick.orange.rabbit goes to both queues." "It matches *.orange.* for q1, and *.*.rabbit for q2." # point: q1 q2 # run: this fceb5ef8f3
at 790ms say "quick.orange.fox goes only to q1." "The producer says what a message is about. The subscribers decide what they want to get." # point: q1 # run: this fceb5c3501
at 1040ms say "lazy.brown.fox goes only to q2." "It matches lazy.#, whatever words follow the first one." # point: q2 # run: this fceb567157
when unroutable say "quick.brown.fox matches no binding, and is discarded." "The broker still confirms it. A confirm does not mean that anybody will receive the message." # point: exchange # run: this fceb5fceb5

expect n1 processed 3
expect n2 processed 3
expect answered 8
expect each bound queue gets one copy
