# chapter: Classic leader election
# position: 3320
# summary: An unreliable node with the highest ID takes over every time it restarts.
# keywords: bully algorithm, flapping, leader stability, crash recovery
# figure: timeline
# button: "Keep n5 down" remove at 800ms restart; remove at 950ms crash; remove at 1700ms restart
# digest: f1cb51c521a8653f (world 3, bully 1)

scenario "Bully: the highest node keeps restarting"
protocol bully
nodes 5
latency 30ms

at 100ms crash n5
at 800ms restart n5
at 950ms crash n5
at 1700ms restart n5
end 2s

when crash say "n5, the leader, crashes." "The others will notice when its heartbeats have been missing for 500 ms." # run: this 990de60e39
when leader of n4 say "n4 wins the election." "It is healthy, and could lead from now on." # point: n4 # run: this 990de60e39
when step-down say "n5 restarts and takes over at once." "This is how the algorithm got its name: a higher node always pushes a working leader aside." # point: n5 # run: this 990de7c74e
at 1s say "n5 has crashed again, and nobody leads." "Each crash costs a timeout and an election. Had n4 stayed in charge, this one would have cost nothing." # run: this 990dea66f7
at 1750ms say "n4 has won again, and has been pushed aside again." "The highest ID says nothing about how reliable a node is." # run: this 990de990de

expect leader n4 at 750ms
expect no leader at 1200ms
expect leader n4 at 1650ms
expect leader n5
