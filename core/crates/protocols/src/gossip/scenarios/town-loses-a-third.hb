# chapter: Gossip
# position: 230
# summary: Gossip still reaches every node when a third of all messages are lost, because no single message is essential.
# keywords: gossip protocol, message loss, packet loss, redundancy, fault tolerance, epidemic protocol, push-pull
# button: "Stop losing messages" loss 0%
# button: "Only push" set exchange push
# digest: ad663a51a02534e8 (world 3, gossip 1)

scenario "Gossip with message loss"
protocol gossip
nodes 200
seed 1
latency 25ms..50ms
loss 33%
disk 1us
set exchange push-pull
client c1 at n1

at 30ms c1 tell x 1
end 2200ms

when tell say "One of 200 nodes gets an update, on a very lossy network." "A third of all messages are lost. In each round, a node exchanges rumours with one random partner and never checks for a loss." # run: this 4014240142
at 399ms say "After three rounds, only 2 nodes have the update." "Losses hurt most at the start, while few nodes can spread the rumour." # run: this 4014240142
at 1099ms say "After ten rounds, 117 nodes have the update." "Gossip is redundant. A node that misses the rumour in one round gets another chance in the next." # run: this 4014240142
at 1699ms say "All 200 nodes have the update after 16 rounds." "Without loss, the same run takes seven rounds. Lost messages slow gossip down, but do not stop it." # run: this 4014240142

expect committed 1
