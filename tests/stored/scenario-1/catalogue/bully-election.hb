# chapter: Classic leader election
# position: 865
# summary: The leader crashes, and the highest node that is still alive takes over.
# keywords: bully algorithm, leader election, coordinator, Garcia-Molina, message complexity
# digest: 17847d57b5b5615f (world 3, bully 1)

scenario "The bully algorithm"
protocol bully
nodes 5
latency 30ms

at 100ms crash n5
at 200ms timeout n1
end 1s

when crash say "The leader, n5, crashes." "The live node with the highest ID should take over, but nobody knows yet which nodes are alive." # run: this f797f60e39
when election of n1 say "n1 times out first, and asks every higher node." "Its Election message asks whether they are alive. If none answers, n1 will take over." # run: this f797ff797f
when yield of n1 say "n2, n3 and n4 answer, so n1 gives way." "Each of them has also started its own election, and asks the nodes above it." # run: this f797ff797f
when leader say "Nobody answers n4, so it declares itself the leader." "It takes silence as proof of a crash. That is only right if every answer arrives within the timeout." # run: this f797ff797f
when follow of n1 say "The Coordinator message tells the others who won." "The election took 19 messages. When the lowest node starts, the cost grows with the square of the group's size." # run: this f797ff797f

expect leader n4
expect n1 follows n4
