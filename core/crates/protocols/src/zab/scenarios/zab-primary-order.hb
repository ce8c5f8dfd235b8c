# chapter: Zab and ZooKeeper
# position: 3240
# summary: Zab recovers one whole history, so a change is never delivered without the earlier ones from the same leader.
# keywords: Zab, Multi-Paxos, primary order, local primary order, primary integrity, pipelining, outstanding proposals
# button: "Restart n2" restart n2
# digest: cf1a7aae42734c36 (world 3, zab 2)

scenario "Primary order: Zab keeps it"
protocol zab
nodes 3
seed 1
latency 20ms
set client-tries 1
client c1 at n3
client c2 at n3
client c3 at n2
client c4 at n1

at 250ms partition n1 n2 | n3
at 260ms c1 put x A
at 270ms c2 append x B
at 850ms c3 put x C
at 1s crash n2
at 1s heal
at 1750ms c4 append x D
end 2s

at 310ms say "n3 proposes A as 1:1 and B as 1:2, while cut off." "Suppose that B is a change computed from the state after A. These are the faults in figure 1 of the Zab paper." # point: n3-1 n3-2 # run: this dfcd8425dd
when commit of n2 say "The next leader, n2, commits C as {term}:{index}." "Its majority has never heard of A or B." # point: n2-1 # run: this dfcd84966b
when trunc say "The third leader, {node}, tells n3 to discard both A and B." "Zab takes the most recent history as a whole. It never mixes the logs of different servers." # point: n3-1 n3-2 # run: this dfcd8e61ad
when answer of c4 say "The history is C, D, so B never appears without A." "This is primary order. With the same faults, Multi-Paxos chooses C, B, D." # point: n1-log # run: this dfcd8dfcd8

expect n1 x CD
expect each leader's order is kept
expect linearizable
