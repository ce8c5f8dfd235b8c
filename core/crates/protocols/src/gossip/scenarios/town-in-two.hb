# chapter: Gossip
# position: 240
# summary: What becomes of a rumour that was told out before everybody could hear it.
# keywords: partition, anti-entropy, rumour mongering, gossip, eventual consistency
# digest: 3cb51f18b4805ef5 (world 3, gossip 1)

scenario "A town in two"
protocol gossip
nodes 200
seed 1
latency 25ms..50ms
disk 1us
set exchange push
set stop counter
set feedback on
set stop-after 3
set anti-entropy 10
client c1 at n1

at 10ms partition majority | n200
at 30ms c1 tell x 1
at 2500ms heal
end 4500ms

when tell say "The town is cut in two. On one side somebody knows something." # run: this 1376107df0
when tire say "{node} has told three who knew already. It loses interest." # run: this 1376107df0
at 2450ms say "All but one on this side know, and few still talk about it." # run: this 1376107df0
when heal say "The halves meet again. A dead rumour would not cross." # run: this 1376113761
when repair of n161 say "But now and then two compare all that they know: {node} learns it so." "This anti-entropy is slow and sure. Rumours are quick, and it is their backup." # run: this 1376113761
at 4400ms say "All 200 know." # run: this 1376113761

expect committed 0 at 2499ms
expect committed 1
