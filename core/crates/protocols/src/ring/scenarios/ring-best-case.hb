# chapter: Classic leader election
# position: 3340
# summary: If the IDs ascend around the ring, all but one are discarded after a single hop.
# keywords: ring election, Chang-Roberts algorithm, message complexity, best case
# button: "Try the worst order" set ids descending
# button: "Use 8 nodes" nodes 8
# digest: f603163a9f7b536e (world 3, ring 1)

scenario "Ring election: the best order of IDs"
protocol ring
nodes 5
latency 30ms
set ids ascending

at 100ms timeout all
end 600ms

when election of n5 say "All five nodes start an election at once." "Their IDs ascend in the direction in which messages travel." # run: this 79dde79dde
when forward say "Four IDs meet a larger one at once, and are discarded." "Only ID 5 travels on." # run: this 79dde79dde
when leader say "n5 wins after 9 Election messages." "The best case takes 2n − 1 messages. With descending IDs, the same ring would need 15." # point: n5 # run: this 79dde79dde

expect leader n5
