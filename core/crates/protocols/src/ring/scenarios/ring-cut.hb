# chapter: Classic leader election
# position: 3370
# summary: Nodes that skip their silent successors turn a partitioned ring into two rings.
# keywords: ring election, Chang-Roberts algorithm, split brain, network partition, election safety
# button: "Run without the partition" remove at 50ms partition
# digest: 281fbe9537da7174 (world 3, ring 1)

scenario "Ring election: a partition makes two rings"
protocol ring
nodes 5
latency 30ms

at 50ms partition n1 n2 | n3 n4 n5
at 100ms timeout n1
at 200ms timeout n3
end 1200ms

when partition say "A partition cuts the ring in two places." "All five nodes are alive, but neither side can tell that about the other." # run: this 1f68a011f7
when skip say "n2 hears nothing from n3, and skips it." "It will skip n4 and n5 too, which closes a smaller ring of n1 and n2." # point: n2 # run: this 1f68a1f68a
when leader of n1 say "n1 gets its ID back, and wins." "Its ID has passed every node that replied, but that is only two of the five." # point: n1 # run: this 1f68a1f68a
at 900ms say "n3 has won on the other side, so there are two leaders." "To prevent this, a winner would need the support of a majority, as in Paxos and Raft." # point: n1 n3 # run: this 1f68a1f68a

expect violated one leader at a time
expect n2 follows n1
expect n5 follows n3
