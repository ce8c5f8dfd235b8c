# chapter: Gossip
# position: 210
# summary: Each informed node tells one random node per round, so an update reaches everyone in a logarithmic number of rounds.
# keywords: gossip protocol, epidemic protocol, rumour spreading, rumor spreading, push, round, logarithmic, scalability, dissemination, susceptible, infective
# button: "Push and pull" set exchange push-pull
# button: "Only pull" set exchange pull
# button: "Lose a third of messages" loss 33%
# digest: 6803f1ddb8ecbee3 (world 3, gossip 1)

scenario "Gossip: a rumour reaches a thousand nodes"
protocol gossip
nodes 1000
seed 1
latency 25ms..50ms
disk 1us
set exchange push
client c1 at n1

at 30ms c1 tell x 1
end 2s

when tell say "One node out of 1,000 gets an update: x = 1." "In every round, each node that has the update pushes it to one node chosen at random. A spreading update is called a rumour." # run: this def8ddef8d
at 360ms say "After three rounds, 8 nodes have the update." "Every informed node spreads the rumour too, so their number doubles in each round: 2, 4, 8." # run: this def8ddef8d
at 860ms say "After eight rounds, 199 nodes have the update." ask "How many rounds will it take in total to reach all 1,000 nodes?" "About 10" "About 17" "About 40" # run: this def8ddef8d
at 1160ms say "After 11 rounds, 724 nodes have it, and the spread slows." "Most pushes now reach a node that already has the update, so the curve flattens." # run: this def8ddef8d
at 1460ms say "After 14 rounds, 19 nodes are still missing the update." "No node knows which ones they are. In every round, each of them has about a one-in-three chance of being missed again." # run: this def8ddef8d
at 1760ms say "All 1,000 nodes have the update after 17 rounds." "Push gossip needs about log₂ n + ln n rounds for n nodes, so a million nodes would need only about 34." bears out "About 17" # run: this def8ddef8d

expect committed 0 at 1400ms
expect committed 1
expect no value is made up
