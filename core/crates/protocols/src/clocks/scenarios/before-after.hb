# chapter: Logical time and ordering
# position: 620
# summary: Lamport timestamps put every cause before its effects, but cannot show that two events are concurrent.
# keywords: happens-before, happened before, Lamport clock, Lamport timestamp, logical clock, logical time, causality, clock condition, partial order, space-time diagram
# button: "Use vector clocks" set clock vector
# button: "Send from n3 to n1" tell n3 send n1
# button: "Add an event at n3" tell n3 event
# digest: 17397d15b3d10a84 (world 3, clocks 1)

scenario "Lamport clocks"
protocol clocks
nodes 3
seed 1
latency 20ms

at 60ms tell n1 event
at 100ms tell n1 send n2
at 160ms tell n2 send n3
at 170ms tell n3 event
end 260ms

when local of n1 say "n1 has an event and increments its counter to {index}." "A Lamport clock is a counter that a process increments at every event. Starting up was event 1." # point: n1 # run: this c58853c5bc
when send of n1 say "n1 sends a message that carries its timestamp, {index}." "Sending is an event too, so the counter went up first." # point: n1 # run: this c5885f96db
when receive of n2 say "n2 receives it and sets its clock to max(1, 3) + 1 = {index}." "Taking the maximum and adding one gives every receipt a larger timestamp than its send." # point: n2 # run: this c5885f96db
when send of n2 say "n2 sends a message to n3. This is event A, at timestamp {index}." "The shading shows A's past: every event that happened before A, and so could have influenced it." # point: n2 # run: this c5885fdcda
when local of n3 say "Meanwhile, n3 has event B, at timestamp {index}." ask "B has timestamp 2 and A has timestamp 5. Which happened before the other?" "B happened before A" "A happened before B" "Neither" # run: this c5885c5885
when follows of n3 say "A and B are concurrent, although 2 is less than 5." "No chain of messages leads from one to the other. A cause always has the smaller timestamp, but a smaller timestamp need not be a cause." bears out "Neither" # run: this c5885c5885

expect n2 stamp 4 at 130ms
expect n3 stamp 2 at 175ms
expect n3 stamp 6
expect n3 last later
