# chapter: Gossip
# position: 220
# summary: When nodes also ask their partners for news, gossip reaches the last few nodes much sooner.
# keywords: gossip protocol, push-pull, pull, epidemic protocol, rumour spreading, rumor spreading, convergence
# button: "Only push" set exchange push
# button: "Only pull" set exchange pull
# button: "Lose a third of messages" loss 33%
# digest: 97d77372e2c859bd (world 3, gossip 1)

scenario "Push-pull gossip"
protocol gossip
nodes 1000
seed 1
latency 25ms..50ms
disk 1us
set exchange push-pull
client c1 at n1

at 30ms c1 tell x 1
end 1200ms

when tell say "One node out of 1,000 gets an update: x = 1." "In every round, each node contacts one random partner. It pushes any rumour that it has, and pulls any that the partner has." # run: this 7085570855
at 499ms say "After four rounds, 84 nodes have the update." "On average, an informed node tells one node and is asked by another, so their number roughly triples in each round." # run: this 7085570855
at 799ms say "After seven rounds, only 133 nodes are missing it." "They need not wait to be picked. Each asks a random partner, and most partners now have the update." # run: this 7085570855
at 999ms say "All 1,000 nodes have the update after nine rounds." "Push alone takes 17 rounds. The cost of pulling is that nodes keep asking even when there is no news." # run: this 7085570855

expect committed 1
