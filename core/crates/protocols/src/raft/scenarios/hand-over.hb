# chapter: Raft
# position: 960
# summary: A leader that must shut down hands over to a chosen follower, so nobody waits for a timeout.
# keywords: Raft, leadership transfer, TimeoutNow, leader election, planned maintenance
# digest: cfa044ebef1ea266 (world 3, raft 2)

scenario "Leadership transfer"
protocol raft
nodes 5
seed 1
latency 20ms..40ms
client c1 at n1 every 120ms put x

at 20ms timeout n1
at 640ms tell n1 transfer n4
end 1500ms

when leader of n1 say "{node} leads term {term}, but will soon need a reboot." "If it simply stopped, the cluster would have no leader until an election timeout had passed." # point: {node} # run: this 5650350a9e
when transfer say "{node} stops taking writes and brings {to}'s log up to date." "With the leader's whole log, {to} is up to date enough to get any server's vote." # point: {node} # run: this 5650356503
when timeout-now say "{to} has caught up, so {node} sends it TimeoutNow." "{to} starts an election at once, as if its election timeout had expired." # run: this 5650356503
when leader of n4 say "{node} leads term {term} after only one round of voting." "If the transfer had failed, n1 would have started taking writes again after an election timeout." # point: {node} # run: this 5650356503

expect leader n1 at 630ms
expect leader n4
expect n4 term 2
expect n1 state follower
expect linearizable
