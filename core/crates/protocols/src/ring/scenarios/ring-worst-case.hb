# chapter: Classic leader election
# position: 3350
# summary: If the IDs descend around the ring, each one travels as far as it possibly can.
# keywords: ring election, Chang-Roberts algorithm, message complexity, worst case
# button: "Try the best order" set ids ascending
# button: "Use 8 nodes" nodes 8
# digest: 4b563ccf99a7c83c (world 3, ring 1)

scenario "Ring election: the worst order of IDs"
protocol ring
nodes 5
latency 30ms
set ids descending

at 100ms timeout all
end 600ms

when election of n5 say "All five nodes start an election at once." "Their IDs descend in the direction in which messages travel." # run: this 2519025190
when discard say "Only n1 can discard an ID, and the others travel on." "ID 1 makes one hop, ID 2 makes two, and so on." # point: discarded-n1 # run: this 2519025190
when leader say "n1 wins after 15 Election messages." "The worst case takes n(n + 1)/2 messages, and the best takes 2n − 1. The average grows as n log n." # point: n1 # run: this 2519025190

expect leader n1
