# chapter: Gossip
# position: 240
# summary: A rumour fades during a partition, and anti-entropy helps to bring the other side up to date once it heals.
# keywords: network partition, anti-entropy, rumour mongering, rumor mongering, gossip protocol, eventual consistency, convergence, replica repair
# button: "Turn anti-entropy off" set anti-entropy 0
# digest: 3cb51f18b4805ef5 (world 3, gossip 1)

scenario "Anti-entropy after a partition"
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

when tell say "A partition splits 200 nodes, and one side gets an update." "The update spreads as a rumour, but it can reach only the 101 nodes on this side." # run: this 1376107df0
when tire say "{node} has told three nodes that already knew, so it stops." "Nodes lose interest in an old rumour to save messages. They cannot tell that 99 nodes have never heard it." # point: {node} # run: this 1376107df0
at 2450ms say "100 nodes have the update, but only 5 still spread it." "If the partition lasted a little longer, the rumour would die out without ever crossing it." # run: this 1376107df0
when heal say "The partition heals." "Each node also runs anti-entropy: in every tenth round, it compares all its data with a random partner." # run: this 1376113761
when repair of n161 say "n161 compares its data with n6 and gets the update." "Anti-entropy repairs a difference however old it is. n161 now spreads the update as a fresh rumour." # point: n161 # run: this 1376113761
at 3550ms say "All 200 nodes have the update, ten rounds after the heal." "Rumours are fast and cheap but can die out. Anti-entropy costs more, and makes sure that the nodes converge." # run: this 1376113761

expect committed 0 at 2499ms
expect committed 1
